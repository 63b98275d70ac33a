/** Turns member list entries into links. */
import { cross } from 'd3'
import { LIVE, SUSPECT, UNKNOWN } from '../../../sim/core/belief.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { NodePair } from '../../presenters/presenter.ts'

export interface Link {
  readonly a: number
  readonly b: number
  /** From 1, while both list each other as alive, to 0, when given up. Null if neither has an entry. */
  readonly bond: number | null
}

/** Up to this many nodes, every pair has a link. */
export const MAX_FULLY_LINKED = 24

/** Above this many nodes there are no springs at all. */
export const MAX_LINKED = 256

/** An entry is clearly overdue once less than this share of its timeout is left. */
const OVERDUE = 0.35
const WEAKEST = 0.25
const SUSPECTED = 0.4

/** How firmly a live entry holds. Ordinary ageing between two exchanges does not weaken it. */
export function firmness(left: number | null): number {
  if (left === null || left >= OVERDUE) return 1
  return WEAKEST + ((1 - WEAKEST) * left) / OVERDUE
}

/** How firmly an observer holds on to a member; null if it has no opinion. */
export function trustOf(cluster: Cluster, observer: number, member: number): number | null {
  if (!cluster.observes(observer)) return null
  const belief = cluster.detectsFailures ? cluster.belief(observer, member) : UNKNOWN
  if (belief === UNKNOWN) return cluster.wiring.knowsAddress(observer, member) ? 1 : null
  if (belief === LIVE) return firmness(cluster.left(observer, member))
  return belief === SUSPECT ? SUSPECTED : 0
}

export function bondOf(cluster: Cluster, a: number, b: number): number | null {
  const there = trustOf(cluster, a, b)
  const back = trustOf(cluster, b, a)
  if (there === null || back === null) return there ?? back
  // One old entry is chance, as long as the other node's is fresh. A verdict counts even from one side.
  const isTimed = (observer: number, member: number): boolean =>
    cluster.belief(observer, member) === LIVE && cluster.left(observer, member) !== null
  const isChance = there !== back && isTimed(a, b) && isTimed(b, a)
  return isChance ? Math.max(there, back) : (there + back) / 2
}

/** Returns the links of the protocol's wiring: all of them in a small cluster, and a sample in a larger one. */
export function linksOf(cluster: Cluster): Link[] {
  const { size, wiring } = cluster
  const seen = new Set<number>()
  const links: Link[] = []
  for (const [a, b] of wiredPairs(cluster)) {
    const key = Math.min(a, b) * size + Math.max(a, b)
    if (a === b || seen.has(key)) continue
    seen.add(key)
    const bond = bondOf(cluster, a, b)
    // Two nodes that are both down keep the place that the topology gives them.
    if (bond !== null || wiring.shape === 'mesh') links.push({ a, b, bond })
  }
  return links
}

/** Each node of a sampled cluster is linked to the nodes that are these shares of the ids further on. */
const SAMPLED_SHARES = [0.013, 0.09, 0.17, 0.26, 0.37, 0.46]

function wiredPairs(cluster: Cluster): readonly NodePair[] {
  const { size, wiring } = cluster
  const pairs = wiring.pairs()
  if (size <= MAX_FULLY_LINKED) return pairs ?? cross(cluster.order, cluster.order)
  // Odd and even steps alternate, so that sides whose ids interleave have links inside and across.
  const steps = SAMPLED_SHARES.map((share, index) => 2 * Math.floor((share * size) / 2) + 1 + (index % 2))
  if (pairs === null) {
    const sampled = cross(steps, cluster.order, (step, a): NodePair => [a, (a + step) % size])
    return [...seedPairs(cluster), ...sampled]
  }
  return wiring.shape === 'subnets' ? pairs.filter(([a, b]) => b - a === 1 || steps.includes(b - a)) : pairs
}

const MAX_SEEDS = 3

/** A sample would miss the links to the seeds, which are all there is while the nodes join. */
function seedPairs({ order, detectsFailures, belief, wiring }: Cluster): NodePair[] {
  if (!detectsFailures) return []
  const pairs = cross(order, order.slice(0, MAX_SEEDS))
  return pairs.filter(([node, seed]) => belief(node, seed) === UNKNOWN && wiring.knowsAddress(node, seed))
}
