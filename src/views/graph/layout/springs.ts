/**
 * Turns the beliefs into the parameters of the layout's forces: a spring for each link and an anchor for each
 * node. While all entries are alive, the forces are zero at the nodes' homes. Entry ages and injected faults
 * are ignored, so a node moves only when a belief changes.
 */

import { mean, pairs } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import { connectedComponents } from '../../../sim/trace/queries/overlay.ts'
import { distance, moved, type Point } from '../../../ui/draw/geometry.ts'
import { exitOf, marginAround, radiusAround } from './homes.ts'
import { isHoneycomb } from './honeycomb.ts'
import { isGivenUp, type Link, type LinkState, linkStateOf, linksOf } from './links.ts'

interface Spring extends Pick<Link, 'a' | 'b'> {
  /**
   * `length` is the rest length. `slack` is how much it exceeds the distance between the two nodes' anchors,
   * so a spring with slack pushes its nodes apart.
   */
  readonly length: number
  readonly slack: number
}

/** The point that `forceX` and `forceY` pull a node to. */
export interface Anchor extends Point {
  readonly strength: number
}

export interface SpringSystem {
  readonly springs: readonly Spring[]
  /** One anchor per node, indexed by node. */
  readonly anchors: readonly Anchor[]
  /**
   * Each node's home. These are the original homes, unless nodes were reordered to group a partition's sides.
   */
  readonly homes: readonly Point[]
  /** The nodes that all their neighbours consider failed, and those that have not started yet. */
  readonly outliers: ReadonlySet<number>
}

/**
 * A spring's slack for each link state, as a fraction of the distance that an outlier moves out of the
 * cluster.
 */
const SLACK: Readonly<Record<LinkState, number>> = {
  alive: 0,
  overdue: 0,
  suspect: 0.4,
  broken: 0.85,
  removed: 0.85,
}
/** The slack of a spring between two sides of a partition, as a fraction of the cluster's radius. */
const SLACK_BETWEEN_SIDES = 0.48
/** The gap between the two sides of a honeycomb, in layout units. More sides get narrower gaps. */
const SLICE_GAP = 2
const MIN_ANCHOR_STRENGTH = 0.015
/**
 * The strength of an outlier's anchor outside the cluster. It moves the node out about as fast as springs
 * would.
 */
const EXIT_STRENGTH = 0.2

export function springsOf(
  cluster: Cluster,
  original: readonly Point[],
  links: readonly Link[],
): SpringSystem {
  const statesByMember = linkStatesByMember(cluster, links)
  const isOutlier = (all: readonly LinkState[], node: number): boolean =>
    cluster.state(node) === 'absent' || (all.length > 0 && all.every(isGivenUp))
  const outliers = new Set(statesByMember.flatMap((all, node) => (isOutlier(all, node) ? node : [])))
  const sides = sidesOf(cluster, links, outliers)
  const sideOf = new Map(sides.flatMap((members, side) => members.map((node) => [node, side] as const)))
  // Springs would bend a honeycomb's rows, so its sides get separate homes instead of being pushed apart.
  const isRigid = isHoneycomb(cluster)
  const isSplit = sides.length > 1 && !isRigid
  const homes = sides.length > 1 ? sortedBySide(cluster, original, sides, sideOf) : original
  const exits = new Map([...outliers].map((node) => [node, exitOf(cluster, node, homes, [...outliers])]))

  // On a ring, the springs push an outlier straight outwards. In other shapes they push from opposite sides
  // and cancel out, a single observer's spring pushes sideways, and a node that has not started has no springs.
  // In those cases, move the node's anchor outside instead.
  const isMeshRing = cluster.topology.shape === 'mesh' && !isRigid && !cluster.viewpoint
  const isAnchoredOutside = (node: number): boolean =>
    outliers.has(node) && (!isMeshRing || cluster.state(node) === 'absent')
  const anchors = homes.map((home, node): Anchor => {
    if (isAnchoredOutside(node)) return { ...moved(home, exits.get(node) as Point), strength: EXIT_STRENGTH }
    if (isRigid) return { ...home, strength: 1 }
    // An anchor weakens as fewer observers believe the node alive. The fourth power makes it weaken quickly,
    // so that even the first few detections move the node visibly.
    const aliveShare = mean(statesByMember[node] ?? [], (state) => Number(state === 'alive')) ?? 1
    return { ...home, strength: MIN_ANCHOR_STRENGTH + (isSplit ? 0 : aliveShare ** 4) }
  })

  const [radius, margin] = [radiusAround(homes), marginAround(homes)]
  const slackOf = ({ a, b, states }: Link): number => {
    if (isRigid) return 0
    const sideSlack = isSplit ? SLACK_BETWEEN_SIDES * radius : 0
    const exit = exits.get(a) ?? exits.get(b)
    if (isAnchoredOutside(a) || isAnchoredOutside(b)) return sideSlack / 2
    if (exit) return sideSlack / 2 + SLACK.broken * Math.hypot(exit.x, exit.y)
    if (isSplit && sideOf.get(a) !== sideOf.get(b)) return sideSlack
    return states ? margin * Math.max(SLACK[states[0]], SLACK[states[1]]) : 0
  }
  // When the cluster is split, put a spring between every pair. A sparse topology has so few links between
  // its sides that they would bend it instead of pushing the sides apart.
  const springLinks = isSplit ? linksOf(cluster, null) : links.filter(({ states }) => states)
  const springs = springLinks.map((link): Spring => {
    const [{ a, b }, slack] = [link, slackOf(link)]
    return { a, b, slack, length: distance(anchors[a] as Point, anchors[b] as Point) + slack }
  })
  return { springs, anchors, homes, outliers }
}

/**
 * Returns the states of the other nodes' entries for each member. Only the member's neighbours count, because
 * in a sparse topology distant nodes' entries are always old. If a member has no neighbours, all nodes count.
 */
function linkStatesByMember(cluster: Cluster, links: readonly Link[]): LinkState[][] {
  return neighboursIn(cluster, links).map((own, member) =>
    (own.length > 0 ? own : cluster.order.filter((node) => node !== member))
      .map((observer) => linkStateOf(cluster, observer, member))
      .filter((state) => state !== null),
  )
}

/**
 * Returns the sides that the beliefs divide the cluster into: the connected components of the healthy links,
 * except for single nodes. Each side lists its nodes in `cluster.order`.
 */
function sidesOf(cluster: Cluster, links: readonly Link[], outliers: ReadonlySet<number>): number[][] {
  // A link between two nodes that are both down has no states. Outside a mesh it counts as healthy, so that
  // it does not split the topology.
  const healthy = links.filter(
    ({ states }) => states?.every((state) => SLACK[state] === 0) ?? cluster.topology.shape !== 'mesh',
  )
  const inside = cluster.order.filter((node) => !outliers.has(node))
  return connectedComponents(inside, neighboursIn(cluster, healthy))
    .filter((members) => members.length > 1 && members.some(cluster.observes))
    .map((members) => inside.filter((node) => members.includes(node)))
}

function neighboursIn({ size }: Cluster, links: readonly Link[]): number[][] {
  const neighbours = Array.from({ length: size }, (): number[] => [])
  for (const { a, b } of links) {
    neighbours[a]?.push(b)
    neighbours[b]?.push(a)
  }
  return neighbours
}

/**
 * Reassigns the homes so that each side's nodes are adjacent, keeping their order within the side. Springs
 * alone cannot separate sides whose nodes are interleaved.
 */
function sortedBySide(
  cluster: Cluster,
  homes: readonly Point[],
  sides: readonly number[][],
  sideOf: ReadonlyMap<number, number>,
): readonly Point[] {
  if (cluster.topology.shape !== 'mesh') return homes
  const around = cluster.order.filter((node) => sideOf.has(node))
  const borders = pairs([...around, around[0] as number]).filter(([a, b]) => sideOf.get(a) !== sideOf.get(b))
  if (borders.length === sides.length && !isHoneycomb(cluster)) return homes
  const homeOf = (node: number): Point => homes[node] as Point
  const free = around.map(homeOf)
  const gap = isHoneycomb(cluster) ? SLICE_GAP / Math.sqrt(sides.length - 1) : 0
  const sorted = [...homes]
  for (const [rank, node] of sides.flat().entries()) {
    const fromMiddle = (sideOf.get(node) as number) - (sides.length - 1) / 2
    sorted[node] = moved(free[rank] as Point, { x: gap, y: 0 }, fromMiddle)
  }
  return sorted
}
