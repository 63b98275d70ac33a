/**
 * Calculates the curves between nodes on the screen. A curve bends around any third node that it would touch, because
 * it would otherwise seem to start or end there.
 */

import { greatest, min } from 'd3'
import { LOST_AT } from '../../model/cluster.ts'
import { type Curve, coordinatesOf, curveThrough, headingOn, pointOn, sliceOf } from '../../ui/draw/curve.ts'
import {
  between,
  bisect,
  centroid,
  clamp,
  directionOf,
  distance,
  moved,
  type Point,
} from '../../ui/draw/geometry.ts'
import type { Curves, Ink, Triangles } from '../../ui/draw/shape.ts'
import { detourMiddle } from './detours.ts'
import { MAX_ALL_PAIRS } from './layout/links.ts'
import { RING_REACH } from './layout/list-placement.ts'
import { positionOf, radiusOf, type SceneInput } from './scene-input.ts'
import { depthBehind, type Wall } from './walls.ts'

/** The distance that a curve should keep from the centre of a third node, in node radii. */
const CLEARANCE = 2.8
/**
 * The sideways offsets to try for a curve's midpoint, in node radii. The one that best clears the other nodes
 * is used, and the earliest wins a tie.
 */
const SWERVES = [0, 1, -1, 2, -2, 3, -3, 4.5, -4.5, 6, -6]
/**
 * On a ring, the arrow of a delivered update is drawn as an arch if it is shorter than these lengths, in node
 * radii. A shorter straight arrow would have no visible shaft, and a shorter bent one would touch the node
 * that it passes.
 */
const MIN_STRAIGHT = 4.6
const MIN_BENT = 8
const ARCH_HEIGHT = 4.5

const midpointCache = new WeakMap<readonly Point[] | readonly Wall[], Map<number, Point>>()

/** Returns the curve from one node's centre to another's. It is the same in both directions. */
export function curveBetween(input: SceneInput, from: number, to: number): Curve {
  const { positions, walls, layoutName } = input
  const [start, end] = [positionOf(input, from), positionOf(input, to)]
  // Use a straight line on the dial, and among so many nodes that no curve could avoid them all.
  if (positions.length > MAX_ALL_PAIRS || layoutName === 'age') return curveThrough(start, end)
  const { isHoneycomb } = input.layout
  if (isHoneycomb && !needsDetour(input, from, to)) return curveThrough(start, end)
  // Choose the cache key. Curves depend on both positions and walls, and `walls` is a new array whenever
  // either changes.
  const key = walls.length > 0 ? walls : positions
  const middles = midpointCache.get(key) ?? new Map<number, Point>()
  midpointCache.set(key, middles)
  const [a, b] = [Math.min(from, to), Math.max(from, to)]
  const middle =
    middles.get(a * positions.length + b) ?? (isHoneycomb ? detourMiddle : clearMiddle)(input, a, b)
  middles.set(a * positions.length + b, middle)
  return curveThrough(start, end, middle)
}

/**
 * Whether a route in a honeycomb avoids other nodes. That search is slow, so it is skipped for messages that
 * leave no lasting arrow.
 */
function needsDetour({ cluster, news }: SceneInput, from: number, to: number): boolean {
  const { focus, step, motion, spread, hasRounds } = cluster
  if (spread || step || news || !hasRounds) return true
  return motion !== 'playing' && (from === focus || to === focus)
}

/** Returns the midpoint of the curve between two nodes that best avoids the other nodes. */
function clearMiddle(input: SceneInput, a: number, b: number): Point {
  const { positions, radius, walls } = input
  const [start, end] = [positionOf(input, a), positionOf(input, b)]
  const length = distance(start, end) || 1
  const { x: dx, y: dy } = directionOf(start, end)
  const passed = positions
    .filter((_, node) => node !== a && node !== b)
    .map(({ x, y }) => ({
      share: ((x - start.x) * dx + (y - start.y) * dy) / length,
      aside: ((y - start.y) * dx - (x - start.x) * dy) / radius,
    }))
    .filter(({ share }) => share > 0 && share < 1)
  const clearance = (swerve: number): number =>
    Math.min(
      CLEARANCE,
      ...passed.map(({ share, aside }) => Math.abs(aside - 4 * share * (1 - share) * swerve)),
    )
  const middleAt = (swerve: number): Point =>
    moved(between(start, end, 0.5), { x: -dy, y: dx }, swerve * radius)
  if (clearance(0) === CLEARANCE) return middleAt(0)
  // A curve between two nodes on the same side of a partition must not bend across the wall, or messages
  // would seem to cross it. It is enough to test the control point, which is twice as far out as the
  // midpoint.
  const ownWalls = walls.filter((wall) => depthBehind(wall, start) > 0 && depthBehind(wall, end) > 0)
  const allowed = SWERVES.filter(
    (swerve) =>
      Math.abs(swerve) * radius < 0.3 * length &&
      ownWalls.every((wall) => depthBehind(wall, middleAt(2 * swerve)) > 0),
  )
  return middleAt(greatest(allowed, clearance) ?? 0)
}

/**
 * Returns the part of `curveBetween` that is outside both nodes' rings, shortened by `gap` pixels at each
 * end.
 */
export function routeBetween(input: SceneInput, from: number, to: number, gap = 0): Curve {
  const way = curveBetween(input, from, to)
  if ((input.cluster.spread || input.news) && input.layout.isRing && isCramped(way, input.radius))
    return archBetween(input, way[0], way[2])
  const length = distance(way[0], way[2]) || 1
  const port = (node: number): number => clamp((RING_REACH * radiusOf(input, node) + gap) / length, 0, 0.5)
  if (input.layout.isHoneycomb && needsDetour(input, from, to)) {
    // A detour is asymmetric, so its parameter is not proportional to distance. Search for where it leaves
    // each ring.
    const leaving = (curve: Curve): number =>
      bisect(0, 0.5, 0.001, (share) => distance(pointOn(curve, share), curve[0]) < port(from) * length)[0]
    return sliceOf(way, leaving(way), 1 - leaving(sliceOf(way, 1, 0)))
  }
  return sliceOf(way, port(from), 1 - port(to))
}

function isCramped([start, control, end]: Curve, radius: number): boolean {
  const isBent = distance(control, between(start, end, 0.5)) > 1
  return distance(start, end) < (isBent ? MIN_BENT : MIN_STRAIGHT) * radius
}

/** Returns a route that arches towards the middle of the ring. */
function archBetween({ positions, radius }: SceneInput, start: Point, end: Point): Curve {
  const middle = between(start, end, 0.5)
  const control = moved(middle, directionOf(middle, centroid(positions)), ARCH_HEIGHT * radius)
  const port = (node: Point): Point => moved(node, directionOf(node, control), RING_REACH * radius)
  return [port(start), control, port(end)]
}

/**
 * Converts a message's progress to a fraction of its route. A lost message stops at the progress LOST_AT, so
 * if the route crosses a partition's wall, the scale is stretched to put that point on the wall.
 */
export function routeFraction({ walls }: SceneInput, route: Curve, progress: number): number {
  const wallAt = min(walls, (wall) => crossingOf(route, wall))
  if (wallAt === undefined) return progress
  if (progress <= LOST_AT) return (wallAt * progress) / LOST_AT
  return 1 - ((1 - wallAt) * (1 - progress)) / (1 - LOST_AT)
}

/** Returns the fraction of a route at which it crosses a wall's line; undefined if it does not. */
function crossingOf(route: Curve, wall: Wall): number | undefined {
  const isBehind = (share: number): boolean => depthBehind(wall, pointOn(route, share)) > 0
  if (isBehind(0) === isBehind(1)) return undefined
  return bisect(0, 1, 0.001, (share) => isBehind(share) === isBehind(0))[0]
}

export function curved(curves: readonly Curve[], ink: Ink, width: number, dash: number[] = []): Curves {
  return { shape: 'curves', points: coordinatesOf(curves), ink, width, opacity: 1, dash }
}

/** Returns an arrowhead of this length for the end of each curve. */
export function arrowheads(curves: readonly Curve[], length: number, ink: Ink, opacity = 1): Triangles {
  const points = curves.flatMap((curve) => {
    const [tip, heading] = [curve[2], headingOn(curve, 1)]
    const { x, y } = moved(tip, heading, -length)
    const [dx, dy] = [0.38 * length * heading.x, 0.38 * length * heading.y]
    return [tip.x, tip.y, x - dy, y + dx, x + dy, y - dx]
  })
  return { shape: 'triangles', points, ink, opacity, hollow: false }
}

/** Smoothstep: rises from 0 to 1 as `progress` goes from `from` to `to`. */
export function eased(progress: number, from: number, to: number): number {
  const share = clamp((progress - from) / (to - from), 0, 1)
  return share * share * (3 - 2 * share)
}
