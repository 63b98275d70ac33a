/**
 * The layout by age, called the dial. The focus member is at the centre, and each node's distance from it
 * shows the node's value of the protocol's metric. A node keeps its angle, so it moves only when that value
 * changes.
 */
import { forceCollide, forceRadial, scaleLinear } from 'd3'
import { type Cluster, perMoment } from '../../../model/cluster.ts'
import { LIMIT, type Metric, OUTERMOST } from '../../../model/presenters/presenter.ts'
import { clamp, type Point } from '../../../ui/draw/geometry.ts'
import { polar } from './homes.ts'
import { type Body, createForces, type Layout, moveBody } from './layout.ts'
import { MAX_LINKED } from './links.ts'

/** The dial distance of nodes that have no value for the metric. They are placed on the outer rim. */
const RIM = OUTERMOST + 0.07

/**
 * Maps a metric's distance to a radius in layout units, up to 1. The innermost 0.15 is kept free for the
 * focus member.
 */
export const dialRadius = scaleLinear([0, RIM], [0.15, 1])

/**
 * Up to this many nodes, a collision force keeps them apart. Larger clusters have small dots, which are
 * scattered instead.
 */
const MAX_COLLIDING = 64

/** Returns the angle of the node at `rank`, among `count` nodes around the dial. */
export function dialAngle(rank: number, count: number): number {
  // Leave a gap at twelve o'clock, in radians, for the dial's labels.
  const gap = count <= MAX_COLLIDING ? 0.45 : 0.26
  return gap / 2 + ((2 * Math.PI - gap) * (rank + 0.5)) / count
}

/**
 * Returns the nodes in their order around the centre. In a large cluster, they are grouped by side of the
 * partition.
 */
export const dialOrder = perMoment(({ order, size, metric, network: { sides } }): readonly number[] => {
  const around = order.filter((node) => node !== metric.centre)
  if (sides === null || size <= MAX_LINKED) return around
  return around.sort((a, b) => (sides[a] as number) - (sides[b] as number))
})

export function createAgeLayout(first: Cluster): Layout {
  const { size } = first
  const spacing = Math.min(0.2, 0.5 * size ** -0.385)
  const collides = size <= MAX_COLLIDING
  const positions = first.order.map(() => ({ x: 0, y: 0 }))
  const forces = collides ? createForces(positions, 30) : null
  const radii = new Float64Array(size)

  const place = (cluster: Cluster): void => {
    const { metric } = cluster
    const around = dialOrder(cluster)
    around.forEach((node, rank) => {
      const state = cluster.state(node)
      const hasList = cluster.observes(node) || state === 'paused'
      // A node that stops keeps its position, because a move would look like a change of belief.
      const stays = (state === 'killed' || state === 'left') && radii[node] !== 0
      if (!stays) radii[node] = radiusFor(node, hasList ? metric : null, !collides)
      Object.assign(positions[node] as Point, polar(radii[node] as number, dialAngle(rank, around.length)))
    })
    if (metric.centre === null) return
    radii[metric.centre] = 0
    Object.assign(positions[metric.centre] as Point, { x: 0, y: 0 })
  }

  /** Moves overlapping nodes apart along their circles. */
  const spreadOut = (
    { bodies, simulation, reheat, advance }: NonNullable<typeof forces>,
    limit: number,
  ): void => {
    const radiusOf = ({ node }: Body): number => radii[node] as number
    for (const body of bodies) moveBody(body, positions[body.node] as Point)
    simulation
      .force('age', forceRadial<Body>(radiusOf).strength(1))
      .force('collide', forceCollide(0.36 * spacing))
    reheat(1)
    while (advance());
    for (const body of bodies) {
      const found = Math.hypot(body.x, body.y) || 1
      const kept = radiusOf(body) === 0 ? 0 : keepSide(found, radiusOf(body), dialRadius(limit), spacing)
      Object.assign(positions[body.node] as Point, { x: (body.x * kept) / found, y: (body.y * kept) / found })
    }
  }

  return {
    positions,
    spacing,
    links: [],
    dialRadius: 1,
    transposes: false,
    outward: (node) => positions[node] as Point,
    update(cluster) {
      place(cluster)
      if (forces) spreadOut(forces, limitOf(cluster.metric))
      return true
    },
    // Nodes cannot be dragged on the dial, because their distance from the centre shows a value.
    hold: () => undefined,
  }
}

function limitOf(metric: Metric | null): number {
  return metric?.circles.find(({ isTimeout }) => isTimeout)?.distance ?? LIMIT
}

/** Multiples of the golden ratio scatter nodes evenly and deterministically. */
const SCATTER_STEP = (Math.sqrt(5) - 1) / 2

/**
 * Returns a node's radius on the dial. In a large cluster, nodes with the same value are scattered evenly over its band
 * or over most of one step, and only inwards, so that a live node never appears beyond the timeout circle.
 */
function radiusFor(node: number, metric: Metric | null, scatters: boolean): number {
  const distance = metric?.distance(node) ?? RIM
  if (!scatters) return dialRadius(distance)
  const depth = distance <= limitOf(metric) ? 0.9 * (metric?.step ?? 0) : 0.1
  const [from, to] = metric?.band?.(node) ?? [Math.max(-0.04, distance - depth), distance]
  const [inner, outer] = [dialRadius(from) ** 2, dialRadius(to) ** 2]
  return Math.sqrt(inner + (outer - inner) * ((node * SCATTER_STEP) % 1))
}

/**
 * Limits the radius `found` by the collision force. It may differ from the `wanted` radius by about a node's
 * size, but must stay on the same side of the timeout circle.
 */
function keepSide(found: number, wanted: number, limit: number, spacing: number): number {
  const near = clamp(found, wanted - 0.6 * spacing, wanted + 0.6 * spacing)
  return wanted <= limit ? Math.min(near, Math.max(wanted, limit - 0.02)) : Math.max(near, limit + 0.02)
}
