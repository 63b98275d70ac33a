/**
 * Calculates each node's home (its position while the cluster is healthy) and its exit (the displacement that
 * takes it outside the cluster once the others consider it failed). One layout unit is the distance between
 * two neighbours.
 */

import { max } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import type { Topology } from '../../../model/presenters/presenter.ts'
import { gridColumns, secondSubnet } from '../../../sim/core/network/topology.ts'
import { centroid, moved, type Point } from '../../../ui/draw/geometry.ts'
import { honeycomb, isHoneycomb, sideExit } from './honeycomb.ts'
import { MAX_FULLY_LINKED } from './links.ts'

const TURN = 2 * Math.PI
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5))

/** Converts polar coordinates to a point. The angle runs clockwise from twelve o'clock. */
export function polar(radius: number, angle: number): Point {
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) }
}

/**
 * A small ring with an even count is rotated by half a step, so that no node is at the top and the tables fit to
 * the left and right.
 */
export function isRotatedRing(count: number): boolean {
  return count <= 6 && count % 2 === 0
}

/** Returns the angle of the node at `rank` on a ring. */
export function ringAngle(rank: number, count: number): number {
  return (TURN * (isRotatedRing(count) ? rank - 0.5 : rank)) / count
}

function ringRadius(count: number): number {
  return count < 2 ? 0 : 0.5 / Math.sin(Math.PI / count)
}

function ring(count: number, radius = ringRadius(count), phase = 0): Point[] {
  return Array.from({ length: count }, (_, rank) => polar(radius, ringAngle(rank, count) + phase))
}

/** Fills a disc evenly with a phyllotaxis spiral, starting at the centre. */
function disc(count: number): Point[] {
  return Array.from({ length: count }, (_, rank) =>
    polar(rank && 0.62 * Math.sqrt(rank + 1.6), rank * GOLDEN_ANGLE),
  )
}

const ROW_GAP = 1.5
const MAX_STRAIGHT = 6

/** Lays out a line topology like a snake, in rows of alternating direction. */
function line(count: number): Point[] {
  const rows = count <= MAX_STRAIGHT ? 1 : Math.max(2, Math.round(Math.sqrt(count / 2.4)))
  const columns = Math.ceil(count / rows)
  return Array.from({ length: count }, (_, rank) => {
    const row = Math.floor(rank / columns)
    const step = rank % columns
    // Move the last node of a row and the first of the next towards each other, to round off the turn.
    const leaves = step === columns - 1 && rank < count - 1 ? 0.25 : 0
    const enters = step === 0 && row > 0 ? 0.25 : 0
    return { x: row % 2 === 0 ? step : columns - 1 - step, y: row * ROW_GAP + leaves - enters }
  })
}

function grid(count: number): Point[] {
  const columns = gridColumns(count)
  return Array.from({ length: count }, (_, rank) => ({ x: rank % columns, y: Math.floor(rank / columns) }))
}

/** Lays out two subnets as mirror images, with their gateways facing each other. */
function subnets(count: number): Point[] {
  const second = secondSubnet(count)
  const half =
    second <= MAX_FULLY_LINKED / 2
      ? ring(second, undefined, -ringAngle(0, second) - TURN / 4)
      : disc(second).sort((a, b) => a.x - b.x)
  const shift = 0.7 - (half[0]?.x ?? 0)
  return Array.from({ length: count }, (_, rank) => {
    const { x, y } = half[rank < second ? second - 1 - rank : rank - second] as Point
    return { x: (rank < second ? -1 : 1) * (x + shift), y }
  })
}

function star(count: number): Point[] {
  return [{ x: 0, y: 0 }, ...ring(count - 1, Math.max(1.2, ringRadius(count - 1)))]
}

const SHAPES: Readonly<Record<Topology['shape'], (count: number) => Point[]>> = {
  mesh: (count) => (count <= MAX_FULLY_LINKED ? ring(count) : honeycomb(count)),
  ring,
  star,
  line,
  grid,
  subnets,
}

/** Returns each node's home, indexed by node and centred on (0, 0). */
export function homesOf(cluster: Cluster, isOnDisc = isDisc(cluster)): Point[] {
  const { topology, size, order } = cluster
  const homes = isOnDisc ? disc(size) : SHAPES[topology.shape](size)
  const centre = centroid(homes)
  const byNode: Point[] = []
  for (const [rank, { x, y }] of homes.entries())
    byNode[order[rank] as number] = { x: x - centre.x, y: y - centre.y }
  return byNode
}

function isDisc({ topology, size }: Cluster): boolean {
  return topology.shape === 'star' && size > MAX_FULLY_LINKED
}

export function radiusAround(homes: readonly Point[]): number {
  return max(homes, ({ x, y }) => Math.hypot(x, y)) ?? 0
}

/** The exit directions to try, in order, as fractions of a full turn from straight outwards. */
const EXIT_TURNS = [0, 1, -1, 2, -2, 3, -3, 4, -4].map((sixteenths) => sixteenths / 16)
/** An exit direction is usable if it stays at least this many layout units from every other node's centre. */
const CLEARANCE = 0.68
const MAX_MARGIN = 1.1
/** The displacement of a node that has no clear way out, such as one inside a grid. */
const STEP_ASIDE: Point = { x: 0.35, y: 0.35 }

/**
 * Returns how far outside the cluster a failed node is placed, in layout units. It grows with the cluster's
 * size, so that the node still looks separate.
 */
export function marginAround(homes: readonly Point[]): number {
  return Math.min(MAX_MARGIN, 0.5 * Math.sqrt(radiusAround(homes)))
}

/**
 * Returns the displacement that takes a node out of the cluster, near its home and without passing over
 * another node.
 */
export function exitOf(
  cluster: Cluster,
  node: number,
  homes: readonly Point[],
  outliers: readonly number[] = [],
): Point {
  const home = homes[node] as Point
  if (isHoneycomb(cluster))
    return sideExit(
      home,
      homes,
      outliers.map((other) => homes[other] as Point),
    )
  const outwards = Math.atan2(home.x, -home.y)
  const margin = marginAround(homes)
  if (isDisc(cluster)) return polar(radiusAround(homes) - Math.hypot(home.x, home.y) + 1.4 * margin, outwards)
  for (const turn of EXIT_TURNS) {
    const way = polar(1, outwards + turn * TURN)
    const ahead = homes
      .map(({ x, y }) => ({ x: x - home.x, y: y - home.y }))
      .map(({ x, y }) => ({ along: x * way.x + y * way.y, aside: Math.abs(x * way.y - y * way.x) }))
      .filter(({ along, aside }) => along > 0 && aside < 1)
    if (ahead.every(({ aside }) => aside >= CLEARANCE))
      return polar((max(ahead, ({ along }) => along) ?? 0) + margin, outwards + turn * TURN)
  }
  return STEP_ASIDE
}

/**
 * On a small ring, space is reserved for only this fraction of an exit. That is enough to show that a node
 * has left.
 */
const RING_EXIT_SHARE = 0.5
/** With fewer nodes than this, the ring is hard to see, so a node needs its full exit to look outside it. */
const MIN_RING_NODES = 5

/** Returns the position that each node must at least be able to reach if it alone has failed. */
export function exitsOf(cluster: Cluster, homes: readonly Point[]): Point[] {
  const { shape } = cluster.topology
  const isSmallRing =
    (shape === 'mesh' || shape === 'ring') &&
    cluster.size >= MIN_RING_NODES &&
    cluster.size <= MAX_FULLY_LINKED
  return homes.map((home, node) =>
    moved(home, exitOf(cluster, node, homes), isSmallRing ? RING_EXIT_SHARE : 1),
  )
}
