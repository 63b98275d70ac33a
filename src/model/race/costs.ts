/** Defines the costs that a race can compare, and measures a run's traffic in the same way as an experiment. */
import { range, sum } from 'd3'
import { formedTickOf } from '../../session/commands/new-cluster.ts'
import type { Run } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { countSentOfKind } from '../../sim/trace/queries/sent-messages.ts'
import { runTimeBase } from '../simulated/actual-state.ts'

/**
 * A kind of cost. `messages` and `bytes` are per node and second. `rumours` is a total per node, because a rumour's
 * traffic stops when it dies out.
 */
export type Price = 'falsePositives' | 'messages' | 'bytes' | 'rumours'

/** One run's costs. A cost is null if it is unknown or does not apply. */
export type Costs = Readonly<Record<Price, number | null>>

/** The rounds over which traffic is averaged: enough to smooth out periodic bursts, such as Redis Cluster's pings. */
export const TRAFFIC_ROUNDS = 12

interface Traffic extends Omit<Costs, 'falsePositives'> {
  /** Whether the rounds that were counted may have carried joins. */
  readonly hasJoins: boolean
}

/**
 * Returns the traffic in the last complete rounds before a tick. It skips the rounds in which the cluster was
 * forming. If that leaves none, it uses the last complete round.
 */
export function trafficBefore(run: Run, tick: number): Traffic {
  const { scenario } = run.schedule
  const { ticksPerRound, roundMs } = runTimeBase(run)
  const formedRound = formedTickOf(scenario, run.registry) / ticksPerRound
  const latest = roundStatsBefore(run.trace, Math.floor(tick / ticksPerRound)).slice(-TRAFFIC_ROUNDS)
  const formed = latest.filter(({ round }) => round >= formedRound)
  const counted = formed.length > 0 ? formed : latest.slice(-1)
  const nodeSeconds = (sum(counted, ({ up }) => up) * roundMs) / 1000
  const rateOf = (key: 'messages' | 'bytes'): number | null =>
    nodeSeconds > 0 ? sum(counted, (round) => round[key]) / nodeSeconds : null
  return {
    messages: rateOf('messages'),
    bytes: rateOf('bytes'),
    rumours: spreadsRumour(run.protocol) ? rumoursPerNode(run) : null,
    // SWIM goes on piggybacking its joins long after all nodes know each other.
    hasJoins: counted.length > 0 && (formed.length === 0 || scenario.params.acquainted === false),
  }
}

/**
 * Returns the rumour messages sent per node in all complete rounds. Null if there is none yet, or round 0 was
 * evicted.
 */
function rumoursPerNode({ trace, frame, protocol }: Run): number | null {
  const rounds = Math.floor(frame.tick / trace.ticksPerRound)
  if (rounds === 0 || !trace.holds(0)) return null
  const kind = protocol.messageKinds.findIndex(({ name }) => name === 'rumour')
  return sum(range(rounds), (round) => countSentOfKind(trace, round, kind)) / frame.nodes
}
