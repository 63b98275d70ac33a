/** Turns member list entries into links. */
import { cross } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import type { NodePair } from '../../../model/presenters/presenter.ts'
import { LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../../sim/core/members/belief.ts'

/** The state of one end of a link, which shows the entry that the node at that end holds for the other. */
export type LinkState = 'alive' | 'overdue' | 'suspect' | 'broken' | 'removed'

export interface Link {
  readonly a: number
  readonly b: number
  /** The states at the ends of `a` and `b`. Null if neither has an entry for the other. */
  readonly states: readonly [LinkState, LinkState] | null
}

export const BOTH_ALIVE: Link['states'] = ['alive', 'alive']

/** Up to this many nodes, all healthy links are drawn. */
export const MAX_FULLY_LINKED = 24

/** Up to this many nodes, every pair in a mesh has a link. Larger ones use a sample. */
export const MAX_ALL_PAIRS = 64

/** Above this many nodes there are no links at all. */
export const MAX_LINKED = 256

/**
 * An entry is overdue when less than this fraction of its timeout remains. In a healthy cluster, entries are
 * normally refreshed before that.
 */
export const OVERDUE = 0.35

export function isGivenUp(state: LinkState): boolean {
  return state === 'broken' || state === 'removed'
}

/**
 * Returns the state of an observer's entry for a member, ignoring its age. Returns null if the observer is
 * not running or does not know the member.
 */
export function linkStateOf(cluster: Cluster, observer: number, member: number): LinkState | null {
  if (!cluster.observes(observer)) return null
  const belief = cluster.detectsFailures ? cluster.belief(observer, member) : UNKNOWN
  if (belief === UNKNOWN) return cluster.topology.knowsAddress(observer, member) ? 'alive' : null
  if (belief === LIVE) return 'alive'
  if (belief === SUSPECT) return 'suspect'
  return belief === REMOVED ? 'removed' : 'broken'
}

function linkBetween(cluster: Cluster, a: number, b: number): Link {
  const there = linkStateOf(cluster, a, b)
  const back = linkStateOf(cluster, b, a)
  const [atA, atB] = [there ?? back, back ?? there]
  if (atA === null || atB === null) return { a, b, states: null }
  // One entry can be old by chance, so a link is overdue only if the entries at both ends are.
  const leftAtA = there === 'alive' ? cluster.left(a, b) : null
  const leftAtB = back === 'alive' ? cluster.left(b, a) : null
  const hasTimer = leftAtA !== null || leftAtB !== null
  const isOverdue = hasTimer && Math.max(leftAtA ?? 0, leftAtB ?? 0) < OVERDUE
  const weakened = (state: LinkState): LinkState => {
    if (state !== 'alive') return state
    if (atA === 'suspect' || atB === 'suspect') return 'suspect'
    return isOverdue ? 'overdue' : 'alive'
  }
  return { a, b, states: [weakened(atA), weakened(atB)] }
}

/**
 * Returns the links between `pairs`, or between all pairs if it is null. A large cluster gets only a sample.
 */
export function linksOf(cluster: Cluster, pairs = cluster.topology.pairs()): Link[] {
  const seen = new Set<number>()
  const links: Link[] = []
  for (const pair of sampledPairs(cluster, pairs)) {
    const [a, b] = [Math.min(...pair), Math.max(...pair)]
    if (a === b || seen.has(a * cluster.size + b)) continue
    seen.add(a * cluster.size + b)
    links.push(linkBetween(cluster, a, b))
  }
  return links
}

/**
 * To sample links, each node is linked to the six nodes whose indexes are ahead of its own by these fractions
 * of the cluster's size.
 */
const SAMPLED_SHARES = [0.013, 0.09, 0.17, 0.26, 0.37, 0.46]

function sampledPairs(
  { size, topology, order, focus }: Cluster,
  pairs: readonly NodePair[] | null,
): readonly NodePair[] {
  if (size <= MAX_ALL_PAIRS) return pairs ?? cross(order, order)
  // Alternate odd and even offsets, so that a partition into odd and even nodes has links both within and
  // across sides.
  const steps = SAMPLED_SHARES.map((share, index) => 2 * Math.floor((share * size) / 2) + 1 + (index % 2))
  if (pairs === null) {
    const sampled = cross(steps, order, (step, a): NodePair => [a, (a + step) % size])
    // Always include the links of the focus member and of node 0, the seed, which are the only links while
    // nodes join.
    return [...cross([0, focus], order), ...sampled]
  }
  return topology.shape === 'subnets' ? pairs.filter(([a, b]) => b - a === 1 || steps.includes(b - a)) : pairs
}
