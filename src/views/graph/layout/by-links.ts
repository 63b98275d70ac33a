/**
 * The layout by links: a d3 force simulation whose springs and anchors are derived from the beliefs
 * (`springs.ts`).
 *
 * When a belief changes, the simulation runs twice. The first run is off screen and starts from the nodes'
 * home positions, so it always finds the same resting positions; the picture is fitted to those. The second
 * run is animated, and moves the visible nodes there.
 */

import { forceCollide, forceLink, forceSimulation, forceX, forceY, type Simulation } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import { areSame } from '../../../session/equality.ts'
import { centroid, distance, moved, type Point } from '../../../ui/draw/geometry.ts'
import { exitsOf, homesOf, isRotatedRing, radiusAround } from './homes.ts'
import { isHoneycomb } from './honeycomb.ts'
import { type Body, type Layout, moveBody, toBodies } from './layout.ts'
import { type Link, linksOf, MAX_LINKED } from './links.ts'
import { type Anchor, type SpringSystem, springsOf } from './springs.ts'

/**
 * The duration of a simulation tick. It is fixed, so that nodes move at the same speed at any refresh rate.
 */
const TICK_MS = 1000 / 120
/**
 * The constant d3 alpha of the animated simulation, which never cools. The off-screen run uses an alpha of 1.
 */
const ALPHA = 0.11
const COLLISION_RADIUS = 0.37
/**
 * The simulation stops once every node moves less than this fraction of the cluster's radius in a tick. The cluster
 * is scaled to fill the picture, so that is about the same speed in pixels at every size.
 */
const MIN_SPEED = 0.001
/** The speed limit, in layout units per tick. A faster node could pass through another between two ticks. */
const MAX_SPEED = 0.14
/**
 * The simulation also stops after this many ticks, because nodes that block each other may never come to
 * rest.
 */
const MAX_TICKS = 600
/**
 * The factor on the anchors' strength during a drag. Weaker anchors let the dragged node visibly pull its
 * neighbours.
 */
const ANCHOR_SHARE_IN_DRAG = 0.2

/**
 * Creates the layout. It is reused after a rerun, so no closure here may capture `first`, which would keep
 * the old run's trace in memory.
 */
export function createLinkLayout(first: Cluster): Layout {
  const homes: readonly Point[] = homesOf(first)
  const isRound = first.topology.shape === 'mesh' || first.topology.shape === 'ring'
  const isRing = isRound && !isHoneycomb(first)
  const mayLeave = first.detectsFailures && first.size <= MAX_LINKED
  const minSpeed = MIN_SPEED * Math.max(1, radiusAround(homes))
  const bodies = toBodies(homes)
  let system = anchoredAt(homes)
  let simulation = simulate(bodies, system)
  let ticksLeft = 0
  let owedMs = 0
  /**
   * Whether nodes are swapping homes to group a partition's sides. The springs are off meanwhile, because
   * they would hold the nodes back halfway.
   */
  let isSorting = false

  const isHeld = (): boolean => bodies.some(({ fx }) => fx != null)
  const wake = (): void => {
    const forces = isSorting ? anchoredAt(layout.positions) : system
    simulation = simulate(bodies, forces, isHeld() ? ANCHOR_SHARE_IN_DRAG : 1)
    simulation.alpha(ALPHA).force('collide', forceCollide(COLLISION_RADIUS).iterations(isSorting ? 2 : 1))
    if (isSorting) simulation.force('speed', () => bodies.forEach(veerRight))
    ticksLeft = MAX_TICKS
  }

  const layout: Layout = {
    bodies,
    positions: homes,
    homes,
    links: [],
    spacing: 1,
    // Transposing a ring gains no space, except for a small ring with an even count, whose tables then fit
    // above and below it.
    transposes: !isRound || isRotatedRing(first.size),
    isHoneycomb: isHoneycomb(first),
    isRing,
    exits: mayLeave ? exitsOf(first, homes) : [],
    outward: (node) =>
      isRound ? (system.homes[node] as Point) : awayFromNeighbours(node, layout.links, homes),
    isCrossing: (node) => isSorting && distance(bodies[node] as Point, layout.positions[node] as Point) > 0.5,
    update(cluster) {
      // Real logs can name thousands of members. That is too many to simulate links for, so the nodes stay at
      // their homes.
      if (cluster.size > MAX_LINKED) return false
      const links = linksOf(cluster)
      const next = springsOf(cluster, homes, links)
      const positions = haveSameForces(next, system) ? layout.positions : restingPositions(next)
      const hasMoved = !areEqual(positions, layout.positions)
      isSorting ||= hasMoved && !areEqual(next.homes, system.homes)
      system = next
      Object.assign(layout, { links, positions, homes: next.homes, outliers: next.outliers })
      if (hasMoved) wake()
      return hasMoved
    },
    animate(elapsedMs) {
      if (elapsedMs === Number.POSITIVE_INFINITY && !isHeld()) ticksLeft = 0
      for (owedMs += elapsedMs; ticksLeft > 0 && owedMs > TICK_MS / 2; owedMs -= TICK_MS) {
        simulation.tick()
        ticksLeft = bodies.every((body) => speedOf(body) < minSpeed) ? 0 : ticksLeft - 1
      }
      if (ticksLeft > 0) return true
      if (!isHeld()) for (const body of bodies) moveBody(body, layout.positions[body.node] as Point)
      isSorting = false
      owedMs = 0
      return false
    },
    hold(node, at) {
      Object.assign(bodies[node] as Body, { fx: at?.x, fy: at?.y })
      wake()
    },
  }
  return layout
}

function simulate(bodies: Body[], system: SpringSystem, anchorShare = 1): Simulation<Body, undefined> {
  const anchorOf = ({ node }: Body): Anchor => system.anchors[node] as Anchor
  const strengthOf = (body: Body): number => anchorShare * anchorOf(body).strength
  const links = system.springs.map(({ a, b, length }) => ({ source: a, target: b, length }))
  const springs = forceLink(links).distance(({ length }) => length)
  return forceSimulation(bodies)
    .stop()
    .alphaDecay(0)
    .force('link', springs)
    .force('x', forceX<Body>((body) => anchorOf(body).x).strength(strengthOf))
    .force('y', forceY<Body>((body) => anchorOf(body).y).strength(strengthOf))
    .force('speed', () => bodies.forEach(limitSpeed))
}

function restingPositions(system: SpringSystem): readonly Point[] {
  if (system.outliers.size === 0 && system.springs.every(({ slack }) => slack === 0)) return system.homes
  const bodies = toBodies(system.anchors)
  // A node that everyone lists as alive is pinned, so that another node's failure leaves it exactly where it was.
  for (const body of bodies)
    if ((system.anchors[body.node] as Anchor).strength >= 1) Object.assign(body, { fx: body.x, fy: body.y })
  // Collisions cost more than all the other forces together, so only the last ticks have them.
  simulate(bodies, system).tick(40).force('collide', forceCollide(COLLISION_RADIUS)).tick(4)
  return bodies
}

/** Returns a spring system with no springs, whose anchors pull each node straight to the given position. */
function anchoredAt(homes: readonly Point[]): SpringSystem {
  return {
    springs: [],
    anchors: homes.map(({ x, y }) => ({ x, y, strength: 0.5 })),
    homes,
    outliers: new Set(),
  }
}

function areEqual(these: readonly Point[], those: readonly Point[]): boolean {
  return these.every((position, node) => distance(position, those[node] as Point) === 0)
}

function haveSameForces(one: SpringSystem, other: SpringSystem): boolean {
  const numbersOf = ({ springs, anchors }: SpringSystem): number[] => [
    ...anchors.flatMap(({ x, y, strength }) => [x, y, strength]),
    ...springs.flatMap(({ a, b, length }) => [a, b, length]),
  ]
  return areSame(numbersOf(one), numbersOf(other))
}

function speedOf({ vx = 0, vy = 0 }: Body): number {
  return Math.sqrt(vx * vx + vy * vy)
}

function limitSpeed(body: Body): void {
  const share = Math.min(1, MAX_SPEED / speedOf(body))
  body.vx = share * (body.vx ?? 0)
  body.vy = share * (body.vy ?? 0)
}

/**
 * Turns a node's velocity slightly to the right, so that nodes moving in opposite directions pass instead of
 * colliding.
 */
function veerRight(body: Body): void {
  const { vx = 0, vy = 0 } = body
  limitSpeed(Object.assign(body, { vx: vx - 0.08 * vy, vy: vy + 0.08 * vx }))
}

function awayFromNeighbours(node: number, links: readonly Link[], positions: readonly Point[]): Point {
  const own = links.filter(({ a, b }) => a === node || b === node)
  return moved(
    positions[node] as Point,
    centroid(own.map(({ a, b }) => positions[a === node ? b : a] as Point)),
    -1,
  )
}
