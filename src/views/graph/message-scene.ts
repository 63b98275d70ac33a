/** Draws the messages: cards, envelopes, and for a while a cross where one was lost. */

import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { centreOf, type Point } from '../../ui/draw/geometry.ts'
import { createPen } from '../../ui/draw/pen.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import { edgeTowards } from './card-scene.ts'
import { messagePosition, type PlacedCard } from './message-layout.ts'
import type { GraphSceneInput } from './scene-input.ts'

/** For how many rounds the cross of a lost message is seen. */
const CROSS_ROUNDS = 0.8
/** How far from its middle the two lines of a stream run, in sizes of an envelope. */
const RAIL_SIZES = 0.4

/** How clearly the cross of a lost message is seen, from 1 down to 0 and below. */
export function crossOpacity(
  { loss, bornTick }: InFlightMessage,
  shownTick: number,
  ticksPerRound: number,
): number {
  const isLost = loss !== null && loss.tick < shownTick && bornTick < shownTick
  return isLost ? 1 - (shownTick - loss.tick) / (CROSS_ROUNDS * ticksPerRound) : 0
}

export function addEnvelopes(shapes: Shape[], input: GraphSceneInput): void {
  const { flights, messages, kinds, lettered, shownTick, ticksPerRound, radius } = input
  const size = Math.max(3, Math.min(9, radius * 0.4))
  for (const flight of flights) {
    const opacity = crossOpacity(flight, shownTick, ticksPerRound)
    if (opacity <= 0) continue
    const { x, y } = messagePosition(flight, input, shownTick)
    shapes.push({ shape: 'cross', x, y, size: size * 0.8, ink: 'alarm', width: 2, opacity })
  }
  const rails: number[] = []
  const envelopes: Shape[] = []
  for (const flight of messages.envelopes) {
    const { x, y, dx, dy, behind } = messagePosition(flight, input, shownTick)
    const ink = input.inkOf(flight)
    const width = outlineWidth(input, flight)
    if (width > 0)
      envelopes.push({ shape: 'circle', x, y, r: size * 1.8, fill: null, ink: 'ink', width, dash: [] })
    // A stream is open from its sender on: two lines, where a datagram has a tail.
    if (flight.isStream)
      for (const side of [-size * RAIL_SIZES, size * RAIL_SIZES])
        rails.push(x - dy * side - dx * behind, y + dx * side - dy * behind, x - dy * side, y + dx * side)
    envelopes.push({
      shape: 'envelope',
      x,
      y,
      dx,
      dy,
      // What brings the followed stamp is also larger, because colour must not be the only cue.
      size: ink === 'follow' ? size * 1.35 : size,
      tail: flight.isStream ? 0 : Math.min(size * 2.6, behind),
      look: kinds[flight.kind]?.shape ?? 'letter',
      letter: lettered ? (kinds[flight.kind]?.letter ?? null) : null,
      ink,
    })
  }
  if (rails.length > 0)
    shapes.push({ shape: 'strokes', points: rails, ink: 'soft', width: 1.5, opacity: 1, dash: [] })
  shapes.push(...envelopes)
}

/** A card may stand off its link, so the link bends through it. Behind a stream it is a double line. */
export function addTethers(shapes: Shape[], { messages, hubs }: GraphSceneInput): void {
  for (const { flight, box } of messages.cards) {
    const [from, card, to] = [hubs[flight.from] as Point, centreOf(box), hubs[flight.to] as Point]
    const behind = { shape: 'line', x1: from.x, y1: from.y, x2: card.x, y2: card.y, opacity: 1 } as const
    if (flight.isStream)
      shapes.push({ ...behind, ink: 'soft', width: 5 }, { ...behind, ink: 'paper', width: 2.5 })
    else shapes.push({ ...behind, ink: 'bodyEdge', width: 1.5 })
    shapes.push({
      shape: 'line',
      x1: card.x,
      y1: card.y,
      x2: to.x,
      y2: to.y,
      ink: 'bodyEdge',
      width: 1.5,
      opacity: 1,
    })
  }
}

/** A card, with an arrowhead that points at its receiver. */
export function cardScene(input: GraphSceneInput, { flight, card, box }: PlacedCard): Shape[] {
  const { cardScale, hubs } = input
  const shapes: Shape[] = []
  const screen = createPen(shapes, { x: 0, y: 0 }, 1)
  const { at, direction } = edgeTowards(box, hubs[flight.to] as Point)
  const ink = input.inkOf(flight)
  screen.triangle({ x: at.x + direction.x * 3, y: at.y + direction.y * 3 }, direction, 11 * cardScale, ink)
  const line = ink === 'follow' ? 2 : outlineWidth(input, flight)
  const around = { x: box.x - 3, y: box.y - 3, width: box.width + 6, height: box.height + 6 }
  if (line > 0) screen.rect(around, { ink, line, radius: 8 })
  card.draw(createPen(shapes, box, cardScale))
  return shapes
}

/** A message has an outline while it is pointed at, and in a comparison if the other run lacks it. */
function outlineWidth({ pointed, isHighlighted }: GraphSceneInput, flight: InFlightMessage): number {
  if (pointed?.kind === 'message' && pointed.from === flight.from && pointed.seq === flight.seq) return 2
  return isHighlighted?.(flight) ? 1 : 0
}
