/** The messages in the picture: each on its way from port to port, or, for a while, a cross where it was lost. */

import type { Envelope, Shape } from '../../draw/shape.ts'
import { messageKey } from '../../trace/message-name.ts'
import type { MessageOutcome } from '../../trace/questions/outcome.ts'
import { placeOf } from './flight-way.ts'
import type { SceneInput } from './scene-input.ts'

/** For how many rounds the cross of a lost message is seen. */
const CROSS_ROUNDS = 0.8

/** How far from its middle the two lines of a stream run, in sizes of a message. */
const RAIL_SIZES = 0.4

/** Adds the messages, above everything else. */
export function addMessages(shapes: Shape[], input: SceneInput): void {
  const { frame, flights, kinds, lettered, ticksPerRound, radius, following, pointed } = input
  const size = Math.max(3, Math.min(9, radius * 0.4))
  addStreams(shapes, input, size * RAIL_SIZES)
  for (const flight of flights) {
    const { from, to, seq, kind } = flight
    const place = placeOf(flight, input)
    if (place === null) continue
    const { x, y, dx, dy, behind, lostFor } = place
    if (lostFor !== null) {
      const opacity = 1 - lostFor / (CROSS_ROUNDS * ticksPerRound)
      if (opacity > 0)
        shapes.push({ shape: 'cross', x, y, size: size * 0.8, ink: 'alarm', width: 2, opacity })
      continue
    }
    const brings = following?.bringers.has(messageKey(frame.nodes, from, seq))
    const isPointed = pointed?.kind === 'message' && pointed.from === from && pointed.seq === seq
    if (isPointed || input.isLit?.(flight))
      shapes.push({
        shape: 'circle',
        x,
        y,
        r: size * 1.8,
        fill: null,
        ink: 'ink',
        width: isPointed ? 2 : 1,
        dash: [],
      })
    shapes.push({
      shape: 'envelope',
      x,
      y,
      dx,
      dy,
      // What brings what is followed is larger, too, for colour alone is no sign.
      size: brings ? size * 1.35 : size,
      tail: flight.isStream ? 0 : Math.min(size * 2.6, behind),
      look: kinds[kind]?.shape ?? 'letter',
      fill: FILLS[input.outcomeOf(flight)],
      letter: lettered ? (kinds[kind]?.letter ?? null) : null,
      ink: brings ? 'follow' : isHeard(input, from, to) ? 'ink' : 'line',
    })
  }
}

/** A stream is open from its sender on: two lines, where a datagram has a tail. */
function addStreams(shapes: Shape[], input: SceneInput, apart: number): void {
  const points: number[] = []
  for (const flight of input.flights) {
    const place = flight.isStream ? placeOf(flight, input) : null
    if (place === null || place.lostFor !== null) continue
    const { x, y, dx, dy, behind } = place
    for (const side of [-apart, apart]) {
      const [px, py] = [x - dy * side, y + dx * side]
      points.push(px - dx * behind, py - dy * behind, px, py)
    }
  }
  if (points.length > 0)
    shapes.push({ shape: 'strokes', points, ink: 'soft', width: 1.5, opacity: 1, dash: [] })
}

/** Whether the one through whose eyes one looks has to do with a message. */
function isHeard({ observer }: SceneInput, from: number, to: number): boolean {
  return observer === null || observer === from || observer === to
}

/** That a message will be lost is not told before it is. */
const FILLS: Readonly<Record<MessageOutcome, Envelope['fill']>> = {
  news: 'full',
  old: 'hollow',
  lost: 'dashed',
  unknown: 'dashed',
}
