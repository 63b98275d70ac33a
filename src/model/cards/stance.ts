/** What each node believes about the topic: the focus member or, in a partition, the members that it cannot reach. */
import { group, least } from 'd3'
import { isFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { type Cluster, isDown, perMoment } from '../cluster.ts'

/** Stale, dead and removed all mean that the member is presumed dead. */
export type StanceKind = 'alive' | 'suspect' | 'failed' | 'unknown'

export interface Stance {
  readonly node: number
  readonly kind: StanceKind
  /** Whether it believes something else of other members beyond the partition. */
  readonly isPartial: boolean
  /** Of the members that it believes this of, the one whose timer ends first. The rest is about that entry. */
  readonly member: number
  readonly belief: number
  readonly left: number | null
  readonly isWrong: boolean
}

type Entries = Pick<Cluster, 'belief' | 'left' | 'checkVerdict'>

const WORST_FIRST: readonly StanceKind[] = ['failed', 'suspect', 'alive', 'unknown']

export function stanceKindOf(belief: number): StanceKind {
  if (isFailed(belief)) return 'failed'
  if (belief === SUSPECT) return 'suspect'
  return belief === LIVE ? 'alive' : 'unknown'
}

export function accuses({ kind }: Stance): boolean {
  return kind === 'suspect' || kind === 'failed'
}

/** For each side of the topic's partition, the members beyond it that are not down. */
const beyondOf = perMoment((cluster): ReadonlyMap<number, readonly number[]> => {
  const sides = cluster.topicSides ?? []
  const present = cluster.order.filter((node) => !isDown(cluster, node))
  const across = (side: number) => [side, present.filter((other) => sides[other] !== side)] as const
  return new Map([...new Set(Array.from(sides))].map(across))
})

/**
 * Returns the members that a node speaks of: of those beyond a partition, the ones that it thinks worst of. This runs for
 * every pair of nodes several times a round, so it groups nothing that it does not return.
 */
function subjectsOf(
  cluster: Cluster,
  node: number,
  entries: Entries,
): { members: number[]; isPartial: boolean } {
  const side = cluster.topicSides?.[node]
  const beyond = (side !== undefined && beyondOf(cluster).get(side)) || []
  let [worst, members] = [WORST_FIRST.length, [cluster.focus]]
  for (const other of beyond) {
    const rank = WORST_FIRST.indexOf(stanceKindOf(entries.belief(node, other)))
    if (rank < worst) [worst, members] = [rank, [other]]
    else if (rank === worst) members.push(other)
  }
  return { members, isPartial: members.length < beyond.length }
}

export function stanceOf(cluster: Cluster, node: number, entries: Entries = cluster): Stance {
  const { members, isPartial } = subjectsOf(cluster, node, entries)
  const first = members[0] as number
  // A verdict has no timer.
  const hasChoice = members.length > 1 && !isFailed(entries.belief(node, first))
  const leftOf = (other: number): number => entries.left(node, other) ?? Number.POSITIVE_INFINITY
  const member = hasChoice ? (least(members, leftOf) as number) : first
  const belief = entries.belief(node, member)
  const isWrong = entries.checkVerdict(node, member, belief) !== null
  return {
    node,
    kind: stanceKindOf(belief),
    isPartial,
    member,
    belief,
    left: entries.left(node, member),
    isWrong,
  }
}

/** By node. Null for one that is not running, and for the member that the others speak of. */
export const stancesOf = perMoment((cluster) =>
  cluster.order.map((node) => {
    const isSubject = node === cluster.focus && !cluster.topicSides
    return cluster.observes(node) && !isSubject ? stanceOf(cluster, node) : null
  }),
)

/** The nodes that agree. */
export const groupsOf = perMoment((cluster): ReadonlyMap<StanceKind, readonly Stance[]> => {
  const stances = stancesOf(cluster).filter((stance) => stance !== null)
  return group(stances, ({ kind }) => kind)
})

export function isFocusAccused(cluster: Cluster): boolean {
  return groupsOf(cluster).has('failed') || groupsOf(cluster).has('suspect')
}
