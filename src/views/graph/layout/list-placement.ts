/** Places each list beside its node, so that it touches no other list, no node and no tool. */
import { least, range, sum } from 'd3'
import {
  type Box,
  between,
  bisect,
  boxAround,
  contains,
  encloses,
  moved,
  overlaps,
  type Point,
  type Size,
} from '../../../ui/draw/geometry.ts'
import type { Link } from './links.ts'
import type { Viewport } from './projection.ts'

/**
 * The outer radius of a node's ring (RING_REACH) and of its selection outline (OUTLINE_REACH), in node radii.
 */
export const RING_REACH = 1.4
export const OUTLINE_REACH = 1.62

/** The most lists to draw at once. */
const MAX_LISTS_IN_SIGHT = 100

/** Returns the box of a list that lies beside a node, in the direction of a unit vector, `reach` radii from it. */
export function listBox(
  position: Point,
  labelSide: Point,
  size: Size,
  radius: number,
  reach = OUTLINE_REACH,
): Box {
  const gap = reach * radius + 1
  // Slide the box away from the node until it no longer touches the node's outline.
  const touches = (along: number): boolean =>
    Math.hypot(
      Math.max(0, Math.abs(labelSide.x) * along - size.width / 2),
      Math.max(0, Math.abs(labelSide.y) * along - size.height / 2),
    ) < gap
  const [, far] = bisect(0, gap + Math.hypot(size.width, size.height) / 2, 0.25, touches)
  return boxAround(moved(position, labelSide, far), size)
}

/**
 * Returns the rotations to try, as fractions of a full turn, if a box does not fit in its preferred
 * direction.
 */
const anglesUpTo = (limit: number, step: number): number[] =>
  range(0, limit + step, step).flatMap((turns) => (turns === 0 ? 0 : [turns, -turns]))

export const ANGLES = anglesUpTo(1 / 2, 1 / 16)
/** The rotations for large lists, which would cover the messages if they faced inwards. */
export const OUTWARD_ANGLES = anglesUpTo(1 / 4, 1 / 16)
/** The rotations for lists whose nodes are moving. With larger steps, those lists would visibly jump. */
export const FINE_ANGLES = anglesUpTo(1 / 2, 1 / 64)
const LIST_GAP = 2
const LINK_SHARES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9]

interface Placement {
  readonly reach: number
  readonly positions: readonly Point[]
  radiusOf(node: number): number
  /** The links that lists should avoid covering. */
  readonly links: readonly Link[]
  /**
   * The nodes in the order in which their lists are placed. Earlier ones are more likely to get their
   * preferred side.
   */
  readonly priority: readonly number[]
  sizeOf(node: number): Size
  /** The preferred direction of a node's list. */
  preferredSideOf(node: number): Point
  anglesOf(node: number): readonly number[]
  readonly mayOmit: boolean
}

/**
 * Returns the direction from each node to its list. Returns null if a list does not fit and `mayOmit` is
 * false.
 */
export function placeLists(
  placement: Placement,
  { plotArea, tools = [], size, zoom }: Viewport,
): (Point | null)[] | null {
  const { positions, radiusOf, links, priority, sizeOf, preferredSideOf, anglesOf, mayOmit } = placement
  const inSight = priority.filter((node) => contains({ x: 0, y: 0, ...size }, positions[node] as Point))
  if (inSight.length > MAX_LISTS_IN_SIGHT && !mayOmit) return null
  const labelSides = positions.map((): Point | null => null)
  const taken = [...tools]
  const isFree = (box: Box): boolean =>
    !taken.some((other) => overlaps(box, other, LIST_GAP)) &&
    !inSight.some((node) => distanceToBox(positions[node] as Point, box) < RING_REACH * radiusOf(node))
  for (const node of inSight.slice(0, MAX_LISTS_IN_SIGHT)) {
    const boxTowards = (labelSide: Point): Box =>
      listBox(positions[node] as Point, labelSide, sizeOf(node), radiusOf(node), placement.reach)
    const boxAt = (turns: number): Box => boxTowards(turned(preferredSideOf(node), turns))
    const angles = anglesOf(node)
    const isOpen = (turns: number): boolean => encloses(plotArea, boxAt(turns)) && isFree(boxAt(turns))
    const hidden = (turns: number): number => hiddenLinkPoints(boxAt(turns), links, positions)
    let angle = links.length === 0 ? angles.find(isOpen) : least(angles.filter(isOpen), hidden)
    // When zoomed in, accept a list that is partly off screen, because that is better than none.
    if (zoom.k > 1) angle ??= angles.find((turns) => isFree(boxAt(turns)))
    if (angle === undefined && !mayOmit) return null
    if (angle === undefined) continue
    labelSides[node] = turned(preferredSideOf(node), angle)
    taken.push(boxTowards(labelSides[node]))
  }
  return labelSides
}

/** Samples evenly spaced points on each link, and counts how many of them a box covers. */
function hiddenLinkPoints(box: Box, links: readonly Link[], positions: readonly Point[]): number {
  return sum(links, ({ a, b }) =>
    sum(LINK_SHARES, (share) =>
      Number(contains(box, between(positions[a] as Point, positions[b] as Point, share))),
    ),
  )
}

export function turned({ x, y }: Point, turns: number): Point {
  const [cos, sin] = [Math.cos(2 * Math.PI * turns), Math.sin(2 * Math.PI * turns)]
  return { x: x * cos - y * sin, y: x * sin + y * cos }
}

export function squareAt(at: Point, reach: number): Box {
  return boxAround(at, { width: 2 * reach, height: 2 * reach })
}

export function distanceToBox({ x, y }: Point, box: Box): number {
  return Math.hypot(
    Math.max(0, box.x - x, x - box.x - box.width),
    Math.max(0, box.y - y, y - box.y - box.height),
  )
}
