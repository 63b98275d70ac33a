/** What a gain may cost, and a run's traffic as an experiment counts it. */
import { range, sum } from 'd3'
import { formedTickOf } from '../../session/commands/new-cluster.ts'
import type { Run } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { countSentOfKind } from '../../sim/trace/queries/sent-messages.ts'
import { runTimeBase } from '../simulated/actual-state.ts'

/** Messages and bytes are per node and second. A rumour's traffic ends with it, so `rumours` is a total per node. */
export type Price = 'falsePositives' | 'messages' | 'bytes' | 'rumours'

/** What one side has paid. Null is unknown, or does not apply. */
export type Costs = Readonly<Record<Price, number | null>>

/** Enough to average out a protocol's own rhythm, such as the pings of Redis Cluster. */
export const TRAFFIC_ROUNDS = 12

interface Traffic extends Omit<Costs, 'falsePositives'> {
  /** Whether the rounds that were counted may have carried joins. */
  readonly hasJoins: boolean
}

/** Counts the last complete rounds before a tick, and leaves out those in which the cluster was forming if it can. */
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

/** How often the rumour has been sent, in complete rounds. Null if the first are no longer in memory. */
function rumoursPerNode({ trace, frame, protocol }: Run): number | null {
  const rounds = Math.floor(frame.tick / trace.ticksPerRound)
  if (rounds === 0 || !trace.holds(0)) return null
  const kind = protocol.messageKinds.findIndex(({ name }) => name === 'rumour')
  return sum(range(rounds), (round) => countSentOfKind(trace, round, kind)) / frame.nodes
}
