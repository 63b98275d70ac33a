/**
 * The layout of a peer-sampling overlay, whose links keep changing. Nodes have no home positions. Links
 * attract and nodes repel each other, so the graph takes whatever shape the partial views give it.
 */
import { forceCollide, forceLink, forceManyBody, forceRadial, forceX, forceY, packSiblings } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import { homesOf } from './homes.ts'
import { type Body, createForces, type Layout } from './layout.ts'
import { BOTH_ALIVE, type Link, MAX_FULLY_LINKED } from './links.ts'

const SPACING = 1.3
const CHARGE = -0.2
/**
 * The strength of the pull towards the centre of a node's connected component. It is stronger vertically, to
 * suit a wide screen.
 */
const GRAVITY = { x: 0.05, y: 0.08 }
/**
 * A connected component's radius, in layout units, is roughly this times the square root of its node count.
 */
const RADIUS_PER_ROOT = 0.85
/** The strength of the force that moves a node with no links to a circle around the others. */
const RIM_PULL = 0.5
/**
 * The d3 alpha to add when all links have been replaced; fewer changes add proportionally less. It is low so
 * that the random changes in a well-mixed overlay cancel out, while a lasting change takes effect over a few
 * rounds.
 */
const HEAT_PER_RENEWAL = 0.1
/**
 * The alpha accumulates until it reaches this value, because the simulation would treat a smaller one as at
 * rest.
 */
const MIN_HEAT = 0.015

export function createOverlayLayout(first: Cluster): Layout {
  const startsOnDisc = first.topology.shape !== 'ring' && first.size > MAX_FULLY_LINKED
  // Offset the nodes from the circle. On an exact circle a ring lattice's links overlap, and no force
  // separates them.
  const starts = homesOf(first, startsOnDisc).map(({ x, y }, node) => {
    const stretch = 1 + (0.5 * ((node % 3) - 1)) / Math.max(1, Math.hypot(x, y))
    return { x: stretch * x, y: stretch * y }
  })
  const { bodies, simulation, reheat, advance, hold } = createForces(starts)
  simulation.force('charge', forceManyBody().strength(CHARGE).distanceMin(0.5))
  simulation.force('collide', forceCollide(SPACING / 2).strength(0.8))
  let links: readonly Link[] = []
  let heat = 0
  let centres = new Map<number, Point>()
  let partCount = 1
  const keyOf = ({ a, b }: Link): number => a * first.size + b

  const applyForces = (): void => {
    const linked = new Set(links.flatMap(({ a, b }) => [a, b]))
    const springs = links.map(({ a, b }) => ({ source: a, target: b }))
    // Give all springs the same strength (d3's default depends on degree), so that a node drifts outwards as
    // it loses links.
    const stiffness = linked.size / (2 * links.length)
    const rim = RADIUS_PER_ROOT * Math.sqrt(partCount * linked.size) + SPACING
    const centreOf = ({ node }: Body): Point => centres.get(node) ?? { x: 0, y: 0 }
    const rimPull = ({ node }: Body): number => (linked.has(node) ? 0 : RIM_PULL)
    simulation
      .force('link', forceLink(springs).distance(SPACING).strength(stiffness))
      .force('x', forceX<Body>((body) => centreOf(body).x).strength(GRAVITY.x))
      .force('y', forceY<Body>((body) => centreOf(body).y).strength(GRAVITY.y))
      .force('rim', forceRadial<Body>(rim).strength(rimPull))
  }

  return {
    positions: bodies,
    // Node size is derived from the spacing. Report less than the real one, so that nodes do not hide the
    // arrows.
    spacing: 0.8 * SPACING,
    transposes: true,
    keepsMoving: true,
    get links() {
      return links
    },
    advance,
    hold,
    outward: (node) => bodies[node] as Body,
    update(cluster) {
      const before = new Set(links.map(keyOf))
      links = (cluster.topology.pairs() ?? []).map(([a, b]) => ({ a, b, states: BOTH_ALIVE }))
      if (links.length === 0) {
        simulation.alpha(0)
        return false
      }
      const kept = links.filter((link) => before.has(keyOf(link))).length
      const renewal = 1 - kept / Math.max(links.length, before.size)
      const parts = (cluster.topology.parts?.() ?? []).filter(({ length }) => length > 1)
      const isNew = before.size === 0 || parts.length > partCount
      centres = centresOf(parts)
      partCount = Math.max(1, parts.length)
      heat += isNew ? 1 : HEAT_PER_RENEWAL * renewal
      if (heat < MIN_HEAT) return false
      applyForces()
      reheat(Math.min(1, heat))
      heat = 0
      return true
    },
  }
}

/**
 * Maps each node to the centre of its connected component. Springs alone would let separate components
 * overlap.
 */
function centresOf(parts: readonly (readonly number[])[]): Map<number, Point> {
  // Sort by lowest node index and not by size, so that components do not swap places as they grow and shrink.
  const circles = parts
    .toSorted((a, b) => Math.min(...a) - Math.min(...b))
    .map((members) => ({ members, r: RADIUS_PER_ROOT * Math.sqrt(members.length) }))
  return new Map(
    packSiblings(circles).flatMap(({ members, x, y }) => members.map((node) => [node, { x, y }])),
  )
}
