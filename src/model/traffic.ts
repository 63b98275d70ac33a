/** What a cluster sends. */
import { sum } from 'd3'
import type { Run } from '../session/session.ts'
import { roundStatsBefore } from '../sim/trace/queries/round-stats.ts'
import { runTimeBase } from './simulated/actual-state.ts'

/** A mean over the whole run would go on showing the join. */
export const TRAFFIC_ROUNDS = 4

export const RATES = ['messagesPerSecond', 'bytesPerSecond'] as const

/** All nodes together, in complete rounds. */
export interface ClusterTraffic {
  /** In the latest rounds. */
  readonly messagesPerSecond: number
  readonly bytesPerSecond: number
  /** Since the start; null if the first rounds are no longer in memory. */
  readonly messages: number | null
}

/** Returns the traffic at the drawn position; null before the first round is complete. */
export function clusterTrafficOf(run: Run): ClusterTraffic | null {
  const { ticksPerRound, roundMs } = runTimeBase(run)
  const all = roundStatsBefore(run.trace, Math.floor(run.frame.tick / ticksPerRound))
  const latest = all.slice(-TRAFFIC_ROUNDS)
  if (latest.length === 0) return null
  const rateOf = (key: 'messages' | 'bytes'): number => {
    const rate = (1000 * sum(latest, (round) => round[key])) / (latest.length * roundMs)
    return rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate)
  }
  return {
    messagesPerSecond: rateOf('messages'),
    bytesPerSecond: rateOf('bytes'),
    messages: all[0]?.round === 0 ? sum(all, ({ messages }) => messages) : null,
  }
}
