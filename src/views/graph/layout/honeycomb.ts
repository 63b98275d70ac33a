/** The home positions of a large mesh, called a honeycomb: a disc of staggered rows. */
import { cross, max, range, sort } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import { MAX_FULLY_LINKED } from './links.ts'

const ROW_PITCH = Math.sqrt(3) / 2
/** The disc is this much wider than tall, because most stages are. */
const ASPECT = 1.3
/** The gap between the disc and a failed node, in layout units. */
const EXIT_GAP = 1.15
/** The factor on a failed node's y coordinate. It moves the node away from the tools in the stage's corners. */
const EXIT_HEIGHT = 0.87

export function isHoneycomb({ topology, size }: Cluster): boolean {
  return topology.shape === 'mesh' && topology.style !== 'overlay' && size > MAX_FULLY_LINKED
}

/** Returns the homes from left to right, so that a node is easy to find by its number. */
export function honeycomb(count: number): Point[] {
  const reach = Math.ceil(Math.sqrt(count))
  const steps = range(-reach, reach)
  const cells = cross(steps, steps, (row, column) => ({
    x: column + (row % 2 === 0 ? 0.25 : 0.75),
    y: (row + 0.5) * ROW_PITCH,
  }))
  const nearest = sort(cells, ({ x, y }) => Math.hypot(x / ASPECT, y)).slice(0, count)
  return nearest.sort((a, b) => a.x - b.x || a.y - b.y)
}

/**
 * Returns the displacement that takes a node out sideways. `outliers` holds the homes of all nodes that are
 * outside; those from the same row are lined up side by side.
 */
export function sideExit(home: Point, homes: readonly Point[], outliers: readonly Point[]): Point {
  const sideOf = ({ x }: Point): number => (x < 0 ? -1 : 1)
  const side = sideOf(home)
  const edge = max(homes, ({ x }) => side * x) ?? 0
  const before = outliers.filter(
    (other) => other.y === home.y && sideOf(other) === side && Math.abs(other.x) < Math.abs(home.x),
  )
  return { x: side * (edge + EXIT_GAP + before.length) - home.x, y: (EXIT_HEIGHT - 1) * home.y }
}
