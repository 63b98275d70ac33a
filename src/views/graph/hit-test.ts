/** Finds the message, node or link under the pointer. */
import { pairs as consecutive, least } from 'd3'
import { pointOn } from '../../ui/draw/curve.ts'
import { clamp, contains, distance, type Point } from '../../ui/draw/geometry.ts'
import type { MenuTarget } from '../menu-request.ts'
import type { PlacedCard } from './layers/cards.ts'
import { cutLinks } from './layers/faults.ts'
import { listBoxOf } from './layers/lists.ts'
import { messagePosition } from './layers/messages.ts'
import { isGivenUp } from './layout/links.ts'
import { RING_REACH } from './layout/list-placement.ts'
import { curveBetween } from './routes.ts'
import { positionOf, radiusOf, type SceneInput } from './scene-input.ts'
import { drawnLinks } from './styles.ts'

/** Hit radii in pixels. They are larger for touch, which is less precise than a mouse. */
const MESSAGE_PX = { mouse: 11, touch: 20 }
const DOT_PX = { mouse: 6, touch: 14 }
/** Links have a small hit radius, because a mesh would otherwise leave no background to click on. */
const LINK_PX = { mouse: 3, touch: 6 }

export type Pointer = keyof typeof MESSAGE_PX

/** Returns the topmost target at a point. */
export function targetAt(
  input: SceneInput,
  cards: readonly PlacedCard[],
  at: Point,
  by: Pointer,
): MenuTarget {
  const { cluster, messages } = input
  if (cluster.step) return { kind: 'cluster' }
  const beyondRing = (node: number): number =>
    distance(positionOf(input, node), at) - Math.max(DOT_PX[by], RING_REACH * radiusOf(input, node))
  const flying = messages.filter(({ loss, seq }) => loss === null && seq !== null)
  const body = nearest(cluster.order, 0, beyondRing)
  const message =
    cards.findLast(({ box }) => contains(box, at))?.message ??
    (body === undefined
      ? nearest(flying, MESSAGE_PX[by], (one) => distance(messagePosition(input, one), at))
      : undefined)
  if (message?.seq != null) return { kind: 'message', from: message.from, seq: message.seq, to: message.to }

  const isOnList = (node: number): boolean => {
    const box = listBoxOf(input, node)
    return box !== null && contains(box, at)
  }
  const node = body ?? cluster.order.find(isOnList)
  if (node !== undefined) return { kind: 'node', node }

  const held = drawnLinks(input).filter(({ states }) => !states?.every(isGivenUp))
  const pairs = cluster.takesFaults ? [...cutLinks(input), ...held.map(({ a, b }) => [a, b] as const)] : []
  const pair = nearest(pairs, LINK_PX[by], ([a, b]) => {
    // A healthy link is drawn straight but an unhealthy one may be curved, so test both paths.
    const way = curveBetween(input, a, b)
    const bent = consecutive([0, 0.25, 0.5, 0.75, 1].map((share) => pointOn(way, share)))
    return Math.min(
      ...[[way[0], way[2]] as const, ...bent].map(([from, to]) => distanceToSegment(from, to, at)),
    )
  })
  return pair ? { kind: 'link', from: Math.min(...pair), to: Math.max(...pair) } : { kind: 'cluster' }
}

function nearest<Item>(
  items: readonly Item[],
  reach: number,
  distanceOf: (item: Item) => number,
): Item | undefined {
  const found = least(items, distanceOf)
  return found !== undefined && distanceOf(found) <= reach ? found : undefined
}

function distanceToSegment(a: Point, b: Point, { x, y }: Point): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const share = clamp(((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy || 1), 0, 1)
  return Math.hypot(a.x + share * dx - x, a.y + share * dy - y)
}
