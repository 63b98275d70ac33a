/**
 * Paints a message on a canvas: an envelope, a disc (request) or an arrowhead (reply), rotated to its
 * heading.
 */
import type { Palette } from './palette.ts'
import type { Envelope } from './shape.ts'
import { setStroke } from './stroke.ts'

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
