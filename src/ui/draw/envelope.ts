/**
 * Paints messages on a canvas, as an envelope, a disc (request) or an arrowhead (reply). Small ones are
 * batched by style: a 256-node cluster has about 1,000 in flight, too many to paint one by one.
 */
import type { Palette } from './palette.ts'
import type { Envelope } from './shape.ts'

/** The radius of a request's disc, relative to an envelope's size. */
export const REQUEST_RADIUS_RATIO = 0.85

/** Paints one message that is large enough to show its flap or letter. */
export function paintEnvelope(context: CanvasRenderingContext2D, envelope: Envelope, palette: Palette): void {
  const { x, y, dx, dy, size, tail, look, letter, ink } = envelope
  context.save()
  context.transform(dx, dy, -dy, dx, x, y)
  if (tail > 0) {
    setStroke(context, palette[ink], size * 0.3, [])
    context.globalAlpha = 0.3
    context.beginPath()
    context.moveTo(-size - tail, 0)
    context.lineTo(-size, 0)
    context.stroke()
    context.globalAlpha = 1
  }
  const w = size
  const h = size * 0.7
  context.fillStyle = palette[ink]
  setStroke(context, palette[ink], Math.max(1, size * 0.16), [])
  context.beginPath()
  if (look === 'answer') {
    // A reply is an arrowhead, pointing back at the requester.
    context.moveTo(w, 0)
    context.lineTo(-w, h)
    context.lineTo(-w * 0.5, 0)
    context.lineTo(-w, -h)
    context.closePath()
  } else if (look === 'ask') {
    // A disc, because any other shape looks like an envelope once rotated.
    context.arc(0, 0, size * REQUEST_RADIUS_RATIO, 0, 2 * Math.PI)
  } else context.rect(-w, -h, 2 * w, 2 * h)
  context.fill()
  context.stroke()
  if (letter === null && look === 'letter') {
    context.strokeStyle = palette.paper
    context.beginPath()
    context.moveTo(-w, -h)
    context.lineTo(0, h * 0.25)
    context.lineTo(w, -h)
    context.stroke()
  }
  context.restore()
  if (letter !== null) paintLetter(context, envelope, letter, palette)
}

/** The letter stays upright whatever the heading. */
function paintLetter(
  context: CanvasRenderingContext2D,
  { x, y, size }: Envelope,
  letter: string,
  palette: Palette,
): void {
  const height = size * 1.3
  context.font = `700 ${height}px ${palette.font}`
  context.fillStyle = palette.paper
  context.textAlign = 'center'
  context.fillText(letter, x, y + height * 0.36)
}

/** Sets the context's stroke style. */
export function setStroke(
  context: CanvasRenderingContext2D,
  colour: string,
  width: number,
  dash: readonly number[],
): void {
  context.strokeStyle = colour
  context.lineWidth = width
  context.setLineDash(dash)
}

/** Messages smaller than this have no flap or letter, so all of one style can share a path. */
export const SMALL_SIZE = 5

/** Paints all trails, then all bodies, grouped by style. */
export function paintSmallEnvelopes(
  context: CanvasRenderingContext2D,
  envelopes: readonly Envelope[],
  palette: Palette,
): void {
  for (const [, batch] of groupsOf(envelopes, ({ ink }) => ink)) paintTails(context, batch, palette)
  for (const [, batch] of groupsOf(envelopes, ({ ink, look }) => `${ink} ${look}`))
    paintBodies(context, batch, palette)
}

function groupsOf(
  envelopes: readonly Envelope[],
  keyOf: (envelope: Envelope) => string,
): ReadonlyMap<string, readonly [Envelope, ...Envelope[]]> {
  const groups = new Map<string, [Envelope, ...Envelope[]]>()
  for (const envelope of envelopes) {
    const group = groups.get(keyOf(envelope))
    if (group) group.push(envelope)
    else groups.set(keyOf(envelope), [envelope])
  }
  return groups
}

function paintTails(
  context: CanvasRenderingContext2D,
  batch: readonly [Envelope, ...Envelope[]],
  palette: Palette,
): void {
  context.strokeStyle = palette[batch[0].ink]
  context.lineWidth = batch[0].size * 0.3
  context.setLineDash([])
  context.globalAlpha = 0.3
  context.beginPath()
  for (const { x, y, dx, dy, size, tail } of batch) {
    if (tail <= 0) continue
    context.moveTo(x - dx * (size + tail), y - dy * (size + tail))
    context.lineTo(x - dx * size, y - dy * size)
  }
  context.stroke()
  context.globalAlpha = 1
}

function paintBodies(
  context: CanvasRenderingContext2D,
  batch: readonly [Envelope, ...Envelope[]],
  palette: Palette,
): void {
  const [{ ink, size }] = batch
  // Half the stroke width of a full-size envelope.
  const outset = Math.max(1, size * 0.16) / 2
  context.beginPath()
  for (const envelope of batch) addOutline(context, envelope, outset)
  context.fillStyle = palette[ink]
  context.fill()
}

function addOutline(
  context: CanvasRenderingContext2D,
  { x, y, dx, dy, size, look }: Envelope,
  outset: number,
): void {
  const w = size + outset
  const h = size * 0.7 + outset
  if (look === 'ask') {
    const r = size * REQUEST_RADIUS_RATIO + outset
    context.moveTo(x + r, y)
    context.arc(x, y, r, 0, 2 * Math.PI)
    return
  }
  const corners = look === 'answer' ? ARROW : BOX
  for (let i = 0; i < corners.length; i += 2) {
    const along = (corners[i] as number) * w
    const across = (corners[i + 1] as number) * h
    const px = x + dx * along - dy * across
    const py = y + dy * along + dx * across
    if (i === 0) context.moveTo(px, py)
    else context.lineTo(px, py)
  }
  context.closePath()
}

/** Corner offsets along and across the heading, in half lengths and half widths. */
const BOX: readonly number[] = [-1, -1, 1, -1, 1, 1, -1, 1]
const ARROW: readonly number[] = [1, 0, -1, 1, -0.5, 0, -1, -1]
