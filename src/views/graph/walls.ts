/** Computes the walls: the straight lines drawn between the sides of a partition. */
import { extent, greatest, group, max, min } from 'd3'
import type { Cluster } from '../../model/cluster.ts'
import { areSame } from '../../session/equality.ts'
import { bisect, centroid, contains, type Point } from '../../ui/draw/geometry.ts'
import type { Geometry } from './layout/fit.ts'
import { isHoneycomb } from './layout/honeycomb.ts'
import type { LayoutName } from './layout/layout.ts'
import type { Viewport } from './layout/projection.ts'

interface WallInput extends Pick<Geometry, 'positions' | 'radius'> {
  readonly viewport: Viewport
  readonly layoutName: LayoutName
  readonly cluster: Cluster
  readonly sideA: ReadonlySet<number> | null
}

/** A partition with more sides than this is drawn without walls, and without sectors on the dial. */
export const MAX_WALLED_SIDES = 8

/** Returns a function that gives a node's side, in the partition that the user is drawing or else in the active one. */
export function sidesShown({ sideA, cluster }: WallInput): ((node: number) => number) | null {
  if (sideA) return (node) => (sideA.has(node) ? 0 : 1)
  const { sides } = cluster.network
  return sides && ((node) => sides[node] as number)
}

export interface Wall {
  readonly side: number
  /** The wall's end points in pixels, as [x1, y1, x2, y2]. */
  readonly ends: readonly number[]
  /** The unit vector that is perpendicular to the wall and points towards the nodes of `side`. */
  readonly inwards: Point
  /** The positions of the side's nodes. */
  readonly members: readonly Point[]
  /** The distance from the wall to the nearest node, in pixels. */
  readonly clearance: number
}

/**
 * The last walls for each array of positions. Drawing the messages needs the walls on every frame, and the
 * routes between nodes are calculated again whenever the walls are.
 */
const cache = new WeakMap<readonly Point[], { readonly key: unknown[]; readonly walls: readonly Wall[] }>()

/**
 * Returns a wall for each side that a straight line can separate from the other nodes, smallest side first.
 */
export function wallsOf(input: WallInput): readonly Wall[] {
  const { cluster, positions, layoutName, sideA } = input
  const sideOf = sidesShown(input)
  if (sideOf === null || layoutName !== 'links' || sideA !== null) return []
  const present = cluster.order.filter((node) => ['running', 'paused'].includes(cluster.state(node)))
  const key = [input.radius, input.viewport, ...present, ...present.map(sideOf)]
  const cached = cache.get(positions)
  if (cached && areSame(cached.key, key)) return cached.walls
  const positionOf = (node: number): Point => positions[node] as Point
  const sides = [...group(present, sideOf)].sort(([, a], [, b]) => a.length - b.length)
  if (sides.length < 2 || sides.length > MAX_WALLED_SIDES) return []
  const walls = sides.flatMap(([side, nodes]) => {
    const members = nodes.map(positionOf)
    const others = present.filter((node) => sideOf(node) !== side).map(positionOf)
    // With only two sides, both walls are the same line, so it must be long enough for both.
    const wall = wallBetween(members, others, sides.length === 2 ? [...members, ...others] : members, input)
    return wall ? { side, members, ...wall } : []
  })
  cache.set(positions, { key, walls })
  return walls
}

/** The steps, in radians, of a binary search for the direction in which the gap between two sides is widest. */
const TURNS = [0.4, 0.2, 0.1, 0.05, 0.025, 0.0125, 0.00625]

/**
 * Returns a wall in the middle of the widest gap between `own` and `others`, long enough to extend past all
 * of `spanned`. Null if the gap is too narrow.
 */
function wallBetween(
  own: readonly Point[],
  others: readonly Point[],
  spanned: readonly Point[],
  { cluster, radius, viewport }: WallInput,
): Omit<Wall, 'side' | 'members'> | null {
  const gapAt = (angle: number) => {
    const [dx, dy] = [Math.cos(angle), Math.sin(angle)]
    const along = ({ x, y }: Point): number => x * dx + y * dy
    const [near, far] = [max(own, along) ?? 0, min(others, along) ?? 0]
    return { angle, dx, dy, at: (near + far) / 2, clearance: (far - near) / 2 }
  }
  const [here, there] = [centroid(own), centroid(others)]
  let gap = gapAt(Math.atan2(there.y - here.y, there.x - here.x))
  for (const turn of TURNS)
    gap =
      greatest([gap, gapAt(gap.angle - turn), gapAt(gap.angle + turn)], ({ clearance }) => clearance) ?? gap
  const { dx, dy, at, clearance } = gap
  // A honeycomb's rows interlock, so accept a narrower gap there.
  if (clearance < (isHoneycomb(cluster) ? 0.7 : 1.5) * radius) return null
  const [first = 0, last = 0] = extent(spanned, ({ x, y }) => y * dx - x * dy)
  const overhang = Math.max(24, 3 * radius)
  const pointAt = (across: number): Point => ({ x: at * dx - across * dy, y: at * dy + across * dx })
  const middle = (first + last) / 2
  // End the wall before it reaches the controls or the caption. A zoomed picture extends under them anyway.
  const isInPlotArea = (across: number): boolean =>
    viewport.zoom.k > 1 || contains(viewport.plotArea, pointAt(across))
  const ends = [-1, 1].flatMap((sign) => {
    const [reach] = bisect(0, last - middle + overhang, 0.5, (length) => isInPlotArea(middle + sign * length))
    const { x, y } = pointAt(middle + sign * reach)
    return [x, y]
  })
  return { ends, inwards: { x: -dx, y: -dy }, clearance }
}

/**
 * Returns a point's signed distance from the wall in pixels: positive on the wall's own side, negative beyond
 * it.
 */
export function depthBehind({ ends: [x = 0, y = 0], inwards }: Wall, point: Point): number {
  return (point.x - x) * inwards.x + (point.y - y) * inwards.y
}
