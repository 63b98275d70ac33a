/**
 * The layout of an overlay, whose links keep changing. It has no seats: the links pull and the nodes repel each
 * other, so the picture takes whatever shape the partial views have.
 */
import { forceCollide, forceLink, forceManyBody, forceX, forceY } from 'd3'
import type { Cluster } from '../../cluster/cluster.ts'
import { type Body, createForces, type Layout } from './layout.ts'
import type { Link } from './links.ts'
import { seatGroups } from './seats.ts'

const SPACING = 1.3
const CHARGE = -0.2
/** Keeps the parts of a split overlay near each other, and side by side. */
const GRAVITY = { x: 0.05, y: 0.08 }
/** Holds a node without links just outside the others. */
const LONE_GRAVITY = 0.11
/**
 * Most changes of a well mixed overlay are chance. With so little heat they cancel out, while a lasting change, such
 * as a split, adds up over a few rounds.
 */
const HEAT_PER_RENEWAL = 0.1
/** Less heat than this would not start the simulation, so it is saved up. */
const MIN_HEAT = 0.015

export function createOverlayLayout(first: Cluster): Layout {
  const { seats } = seatGroups(first, [first.order])
  // On an exact circle a lattice's links would lie on top of each other, and no force would part them.
  const starts = seats.map(({ x, y }, node) => {
    const stretch = 1 + (0.5 * ((node % 3) - 1)) / Math.max(1, Math.hypot(x, y))
    return { x: stretch * x, y: stretch * y }
  })
  const { bodies, simulation, reheat, advance, hold } = createForces(starts)
  simulation.force('charge', forceManyBody().strength(CHARGE).distanceMin(0.5))
  simulation.force('collide', forceCollide(SPACING / 2).strength(0.8))
  let links: readonly Link[] = []
  let heat = 0
  const keyOf = ({ a, b }: Link): number => a * first.size + b

  const applyForces = (): void => {
    const degrees = new Array<number>(first.size).fill(0)
    for (const { a, b } of links) for (const node of [a, b]) degrees[node] = (degrees[node] as number) + 1
    const meanDegree = (2 * links.length) / degrees.filter((degree) => degree > 0).length
    const loneliness = ({ node }: Body): number =>
      Math.max(0, 1 - (degrees[node] as number) / meanDegree) ** 2
    const springs = links.map(({ a, b }) => ({ source: a, target: b }))
    simulation
      // All springs are alike, so a node drifts outwards as it loses them.
      .force(
        'link',
        forceLink(springs)
          .distance(SPACING)
          .strength(1 / meanDegree),
      )
      .force(
        'x',
        forceX<Body>().strength((body) => GRAVITY.x + LONE_GRAVITY * loneliness(body)),
      )
      .force(
        'y',
        forceY<Body>().strength((body) => GRAVITY.y + LONE_GRAVITY * loneliness(body)),
      )
  }

  return {
    points: bodies,
    // Bodies are sized by this, and smaller ones leave the arrows in sight.
    spacing: 0.8 * SPACING,
    transposes: true,
    get links() {
      return links
    },
    advance,
    hold,
    outward: (node) => bodies[node] as Body,
    update(cluster) {
      const before = new Set(links.map(keyOf))
      links = (cluster.wiring.pairs() ?? []).map(([a, b]) => ({ a, b, bond: 1 }))
      if (links.length === 0) {
        simulation.alpha(0)
        return false
      }
      const kept = links.filter((link) => before.has(keyOf(link))).length
      const renewal = 1 - kept / Math.max(links.length, before.size)
      heat += before.size === 0 ? 1 : HEAT_PER_RENEWAL * renewal
      if (heat < MIN_HEAT) return false
      applyForces()
      reheat(Math.min(1, heat))
      heat = 0
      return true
    },
  }
}
