/** Finds the nodes that agree about a failure, so that they can share a bubble. */
import { greatest, groups } from 'd3'
import { type Cluster, isCrowded } from '../cluster.ts'
import type { Stance, StanceKind } from './stance.ts'

export interface Agreement {
  readonly kind: StanceKind
  readonly stances: readonly Stance[]
  /** Their side of the partition; null if they come from the whole cluster. */
  readonly side: number | null
  /** Whether it is likely to last. An accusation of a member that can answer soon ends. */
  readonly isLasting: boolean
}

/** The share of the nodes that must agree in a crowded graph. With more exceptions, a tinted area would not show its members. */
const CROWDED_MAJORITY = 0.8

/** Returns the majority, if there is one. */
export function agreementOf(cluster: Cluster, all: readonly Stance[], side: number | null): Agreement | null {
  const byKind = groups(all, ({ kind }) => kind)
  const [kind, stances] = greatest(byKind, ([, alike]) => alike.length) ?? []
  if (!stances || !kind || kind === 'unknown' || stances.length < 2) return null
  if (stances.length <= (isCrowded(cluster) ? CROWDED_MAJORITY : 0.5) * all.length) return null
  const sides = cluster.topicSides ?? cluster.network.sides
  const isSilent = ({ node, member }: Stance): boolean =>
    !cluster.observes(member) || sides?.[node] !== sides?.[member]
  const hasFailed = stances.every(isSilent)
  // That a healthy member is alive is no news.
  if (kind === 'alive' && !hasFailed) return null
  return { kind, stances, side, isLasting: hasFailed }
}
