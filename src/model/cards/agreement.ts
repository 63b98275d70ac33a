/** Finds out whether a set of nodes agrees about a failure, so that they can speak as one. */
import type { Cluster } from '../cluster.ts'
import type { Stance, StanceKind } from './stance.ts'

export interface Agreement {
  readonly kind: StanceKind
  readonly stances: readonly Stance[]
  /** Their side of the partition; null if the whole cluster agrees. */
  readonly side: number | null
  /** Whether it is likely to last. An accusation of a member that can answer soon ends. */
  readonly isLasting: boolean
}

/** Fewer nodes speak for themselves. */
const MIN_AGREEING = 3

export function agreementOf(
  cluster: Cluster,
  stances: readonly Stance[],
  side: number | null,
): Agreement | null {
  const kind = stances[0]?.kind
  if (kind === undefined || kind === 'unknown' || stances.length < MIN_AGREEING) return null
  if (stances.some((stance) => stance.kind !== kind)) return null
  const sides = cluster.topicSides ?? cluster.network.sides
  const isSilent = ({ node, member }: Stance): boolean =>
    !cluster.observes(member) || sides?.[node] !== sides?.[member]
  const hasFailed = stances.every(isSilent)
  // That a healthy member is alive is no news.
  if (kind === 'alive' && !hasFailed) return null
  return { kind, stances, side, isLasting: hasFailed }
}
