/** What each node believes about the topic: the focus member or, in a partition, the members that it cannot reach. */
import { group, least } from 'd3'
import { isFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { type Cluster, isDown, perMoment } from '../cluster.ts'

/** Stale, dead and removed all mean that the member is presumed dead. */
export type StanceKind = 'alive' | 'suspect' | 'failed' | 'unknown'

export interface Stance {
  readonly node: number
  readonly kind: StanceKind
  /** The members of which it believes that. */
  readonly members: readonly number[]
  /** Whether it believes something else of other members beyond the partition. */
  readonly isPartial: boolean
  /** The one of those members whose timer is nearest to running out. The other fields are about its entry. */
  readonly member: number
  readonly belief: number
  readonly left: number | null
  readonly isWrong: boolean
}

type Entries = Pick<Cluster, 'belief' | 'left' | 'checkVerdict'>

const WORST_FIRST: readonly StanceKind[] = ['failed', 'suspect', 'alive', 'unknown']

function kindOf(belief: number): StanceKind {
  if (isFailed(belief)) return 'failed'
  if (belief === SUSPECT) return 'suspect'
  return belief === LIVE ? 'alive' : 'unknown'
}

export function accuses({ kind }: Stance): boolean {
  return kind === 'suspect' || kind === 'failed'
}

/** Of several members, a node speaks of those that it thinks worst of. */
export function stanceOf(cluster: Cluster, node: number, entries: Entries = cluster): Stance {
  let members = [cluster.focus]
  let isPartial = false
  const sides = cluster.topicSides
  if (sides) {
    const beyond = cluster.order.filter((other) => sides[other] !== sides[node] && !isDown(cluster, other))
    const byKind = group(beyond, (other) => kindOf(entries.belief(node, other)))
    members = WORST_FIRST.map((kind) => byKind.get(kind)).find(Boolean) ?? members
    isPartial = byKind.size > 1
  }
  const member = least(members, (other) => entries.left(node, other) ?? Number.POSITIVE_INFINITY) as number
  const belief = entries.belief(node, member)
  const isWrong = entries.checkVerdict(node, member, belief) !== null
  return {
    node,
    kind: kindOf(belief),
    members,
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
