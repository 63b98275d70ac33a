/** Words what nodes believe, and why. Whether they are right is for the caption to say. */
import { sort } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { REMOVED } from '../../sim/core/members/belief.ts'
import { type Cluster, isDown, perMoment } from '../cluster.ts'
import type { EntrySummary } from '../lists/member-lists.ts'
import { groupsOf, type Stance, type StanceKind } from './stance.ts'

export type ClaimKind = StanceKind | 'stillAlive' | 'removed'

export function claimKindOf(cluster: Cluster, { kind, belief, member }: Stance): ClaimKind {
  if (kind === 'alive' && (cluster.topicSides || isDown(cluster, member))) return 'stillAlive'
  // A member that left is not called dead. The node may only have timed out, so it does not say "has left" either.
  return belief === REMOVED && cluster.state(member) === 'left' ? 'removed' : kind
}

/** Returns the kind of claim that holds for all of a group. */
export function commonClaimKind(cluster: Cluster, stances: readonly Stance[]): ClaimKind {
  const [first, other] = new Set(stances.map((stance) => claimKindOf(cluster, stance)))
  return first && !other ? first : (stances[0] as Stance).kind
}

/** Names whom the nodes speak of: the focus member, or the other side of a partition. */
export function subjectOf(cluster: Cluster, stances: readonly Stance[], { sentences }: Messages): string {
  if (!cluster.topicSides) return cluster.name(cluster.focus)
  const side = sentences.otherSide(new Set(Array.from(cluster.topicSides)).size)
  return stances.some(({ isPartial }) => isPartial) ? sentences.partOf(side) : side
}

/** A partition is cause enough for a suspicion, so none is looked up there. */
function summariesOf({ lists, topicSides }: Cluster, stances: readonly Stance[]): EntrySummary[] {
  if (!lists) return []
  return stances.map(({ node, member }) => lists.summary(node, lists.row(node, member), !topicSides))
}

/** Gives a reason only if it holds for the whole group. */
export function reasonOf(cluster: Cluster, stances: readonly Stance[], t: Messages): string | undefined {
  if (['alive', 'unknown'].includes(commonClaimKind(cluster, stances))) return undefined
  const summaries = summariesOf(cluster, stances)
  const reasons = new Set(summaries.map(({ reason }) => reason))
  if (reasons.size === 1) return summaries[0]?.reason
  if (!summaries.every(({ onset }) => onset)) return undefined
  const probers = stances.filter((_, index) => summaries[index]?.onset?.informant === null)
  return t.sentences.reasons.told(probers.map(({ node }) => node))
}

/** Of the nodes that suspect the focus member because their own probe failed, the earliest; null if there is none. */
export const initiatorOf = perMoment((cluster): Stance | null => {
  const isKnown = cluster.lists?.namesInformants && !cluster.topicSides
  const stances = (isKnown && groupsOf(cluster).get('suspect')) || []
  const probers = summariesOf(cluster, stances).flatMap(({ onset }, index) =>
    onset?.informant === null ? { stance: stances[index] as Stance, tick: onset.tick } : [],
  )
  return sort(probers, ({ tick }) => tick)[0]?.stance ?? null
})
