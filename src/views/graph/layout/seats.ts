/**
 * Where the nodes of a group rest while all its links hold: the shape of its wiring. The springs take their
 * lengths from these seats. Lengths are in units of the distance between two neighbours, for a wide stage.
 */
import { extent, mean, packSiblings } from 'd3'
import { gridColumns, secondSubnet } from '../../../sim/core/topology.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { Wiring } from '../../presenters/presenter.ts'
import { MAX_FULLY_LINKED } from './links.ts'

export interface Group {
  readonly members: readonly number[]
  readonly centre: Point
  readonly radius: number
}

export interface Seating {
  readonly groups: readonly Group[]
  /** By node. */
  readonly seats: readonly Point[]
  readonly groupOf: readonly Group[]
  /** Between two groups. */
  readonly gap: number
}

const TURN = 2 * Math.PI
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5))

/** Clockwise from twelve o'clock. */
export function polar(radius: number, angle: number): Point {
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) }
}

/** A few nodes leave the top free if they can, so that their tables go to the sides of the stage. */
export function ringAngle(rank: number, count: number): number {
  return (TURN * (count <= 6 && count % 2 === 0 ? rank - 0.5 : rank)) / count
}

function ringRadius(count: number): number {
  return count < 2 ? 0 : 0.5 / Math.sin(Math.PI / count)
}

function ring(count: number, radius = ringRadius(count), phase = 0): Point[] {
  return Array.from({ length: count }, (_, rank) => polar(radius, ringAngle(rank, count) + phase))
}

/** A sunflower's seeds, the first in the centre. */
function disc(count: number): Point[] {
  return Array.from({ length: count }, (_, rank) =>
    polar(rank && 0.62 * Math.sqrt(rank + 1.6), rank * GOLDEN_ANGLE),
  )
}

const ROW_GAP = 1.5
const MAX_STRAIGHT = 6

/** A path that turns round at the end of each row. */
function line(count: number): Point[] {
  const rows = count <= MAX_STRAIGHT ? 1 : Math.max(2, Math.round(Math.sqrt(count / 2.4)))
  const columns = Math.ceil(count / rows)
  return Array.from({ length: count }, (_, rank) => {
    const row = Math.floor(rank / columns)
    const step = rank % columns
    // The ends of two rows lean towards each other, so that the turn is round.
    const leaves = step === columns - 1 && rank < count - 1 ? 0.25 : 0
    const enters = step === 0 && row > 0 ? 0.25 : 0
    return { x: row % 2 === 0 ? step : columns - 1 - step, y: row * ROW_GAP + leaves - enters }
  })
}

function grid(count: number): Point[] {
  const columns = gridColumns(count)
  return Array.from({ length: count }, (_, rank) => ({ x: rank % columns, y: Math.floor(rank / columns) }))
}

/** Two mirror images, whose gateways face each other. */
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
  if (count > MAX_FULLY_LINKED) return disc(count)
  return [{ x: 0, y: 0 }, ...ring(count - 1, Math.max(1.2, ringRadius(count - 1)))]
}

const SHAPES: Readonly<Record<Wiring['shape'], (count: number) => Point[]>> = {
  mesh: (count) => (count <= MAX_FULLY_LINKED ? ring(count) : disc(count)),
  ring,
  star,
  line,
  grid,
  subnets,
}

/** Seats each group in its own shape, and the groups next to each other. */
export function seatGroups(cluster: Cluster, memberships: readonly (readonly number[])[]): Seating {
  const homes: Point[] = []
  SHAPES[cluster.wiring.shape](cluster.size).forEach((home, rank) => {
    homes[cluster.order[rank] as number] = home
  })
  const shapes = memberships.map((members) => {
    const own = members.map((node) => homes[node] as Point)
    const points = centred(members.length === cluster.size ? own : reseat(cluster, members, own))
    const radius = Math.max(...points.map(({ x, y }) => Math.hypot(x, y)))
    const homeX = mean(own, ({ x }) => x) ?? 0
    // Nodes that are down go to an end of the row, never between two sides.
    const column = members.some(cluster.observes) ? homeX : (homeX < -1e-6 ? -1 : 1) * cluster.size
    return { members, points, radius, column }
  })
  shapes.sort((a, b) => a.column - b.column)
  const gap = Math.max(1.7, 0.6 * Math.max(...shapes.map(({ radius }) => radius)))
  const centres = arrange(shapes, gap)
  const seats: Point[] = []
  const groupOf: Group[] = []
  const groups = shapes.map(({ members, points, radius }, index): Group => {
    const group = { members, radius, centre: centres[index] as Point }
    members.forEach((node, rank) => {
      const { x, y } = points[rank] as Point
      seats[node] = { x: group.centre.x + x, y: group.centre.y + y }
      groupOf[node] = group
    })
    return group
  })
  return { groups, seats, groupOf, gap }
}

/** A part of a fixed topology keeps its seats. Any other group closes its ranks. */
function reseat(cluster: Cluster, members: readonly number[], homes: readonly Point[]): readonly Point[] {
  const { shape } = cluster.wiring
  const isFixed = shape !== 'mesh' && shape !== 'ring' && members.some(cluster.observes)
  if (isFixed) return homes
  if (shape !== 'ring' && cluster.size > MAX_FULLY_LINKED) return disc(members.length)
  // The ring is turned so that its members move as little as possible.
  const turns = homes.map(({ x, y }, rank) => Math.atan2(x, -y) - ringAngle(rank, members.length))
  const phase = Math.atan2(mean(turns, Math.sin) ?? 0, mean(turns, Math.cos) ?? 0)
  // Two stand above each other, because the stage's width goes to the other groups.
  return ring(members.length, undefined, members.length === 2 ? TURN / 4 : phase)
}

function centred(points: readonly Point[]): Point[] {
  const [x, y] = [mean(points, (point) => point.x) ?? 0, mean(points, (point) => point.y) ?? 0]
  return points.map((point) => ({ x: point.x - x, y: point.y - y }))
}

const MAX_IN_A_ROW = 3

/** Returns the groups' centres: in a row, or packed if there are many. */
function arrange(
  shapes: readonly { readonly points: readonly Point[]; readonly radius: number }[],
  gap: number,
): Point[] {
  if (shapes.length > MAX_IN_A_ROW) return packSiblings(shapes.map(({ radius }) => ({ r: radius + gap / 2 })))
  let edge = 0
  return centred(
    shapes.map(({ points }) => {
      const [left = 0, right = 0] = extent(points, ({ x }) => x)
      const x = edge - left
      edge = x + right + gap
      return { x, y: 0 }
    }),
  )
}
