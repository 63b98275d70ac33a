/** Hit testing: finds the message, node or link under the pointer. */

import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { contains, distance, type Point } from '../../ui/draw/geometry.ts'
import type { MenuTarget } from '../context-menu.ts'
import { RING_REACH } from './geometry.ts'
import { messagePosition } from './message-layout.ts'
import type { GraphSceneInput } from './scene-input.ts'

/** Hit radii. Touch is less precise than a mouse. */
const MESSAGE_PX = { mouse: 11, touch: 20 }
const LINK_PX = { mouse: 6, touch: 14 }

/** The topmost target at a point. */
export function targetAt(input: GraphSceneInput, at: Point, by: 'mouse' | 'touch'): MenuTarget {
  const { open, merge } = input
  if (merge) return { kind: 'cluster' }
  if (open && contains(open.box, at)) return { kind: 'node', node: open.node }
  return (
    messageAt(input, at, MESSAGE_PX[by]) ??
    nodeAt(input, at) ??
    linkAt(input, at, LINK_PX[by]) ?? { kind: 'cluster' }
  )
}

function messageAt(input: GraphSceneInput, at: Point, reach: number): MenuTarget | null {
  const { cards, envelopes } = input.messages
  const flight =
    cards.findLast(({ box }) => contains(box, at))?.flight ??
    nearest(envelopes, reach, (one: InFlightMessage) =>
      distance(messagePosition(one, input, input.shownTick), at),
    )
  return flight ? { kind: 'message', from: flight.from, seq: flight.seq, to: flight.to } : null
}

function nodeAt({ places, cards, radius }: GraphSceneInput, at: Point): MenuTarget | null {
  const body = places.findIndex((place) => distance(place, at) <= radius * RING_REACH)
  const node = body < 0 ? cards.findIndex((card) => contains(card, at)) : body
  return node < 0 ? null : { kind: 'node', node }
}

function linkAt({ hubs, calls, cutLinks }: GraphSceneInput, at: Point, reach: number): MenuTarget | null {
  const link = nearest([...calls, ...cutLinks], reach, ({ low, high }) =>
    distanceToLine(hubs[low] as Point, hubs[high] as Point, at),
  )
  return link ? { kind: 'link', from: link.low, to: link.high } : null
}

function nearest<Item>(
  items: readonly Item[],
  reach: number,
  distanceOf: (item: Item) => number,
): Item | null {
  let found: Item | null = null
  let least = reach
  for (const item of items) {
    const away = distanceOf(item)
    if (away > least) continue
    least = away
    found = item
  }
  return found
}

/** Returns the distance from a point to the segment from `a` to `b`. */
function distanceToLine(a: Point, b: Point, { x, y }: Point): number {
  const dx = b.x - a.x
  const dy = b.y - a.y
  const square = dx * dx + dy * dy
  const share = square === 0 ? 0 : Math.min(1, Math.max(0, ((x - a.x) * dx + (y - a.y) * dy) / square))
  return Math.hypot(a.x + share * dx - x, a.y + share * dy - y)
}
