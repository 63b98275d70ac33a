/**
 * Decides whether the epidemic model applies to an update's spread. The model assumes that all nodes gossip
 * simultaneously, send what they knew at the start of the round, and pick peers uniformly. If a run violates
 * an assumption, the chart does not draw the model's band.
 */

import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import { chosenCallsOf, isCall } from '../../sim/core/actions/chosen-calls.ts'
import {
  EXCHANGES,
  type GossipMode,
  type SpreadTheory,
  spreadTheory,
} from '../../sim/core/math/spread-theory.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { convergedCountAt } from '../../sim/trace/queries/convergence.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import { isEpidemic } from '../presenters/registry.ts'

/** The reason why the model does not apply. */
export type TheoryMismatch =
  | 'protocol'
  | 'topology'
  | 'stagger'
  | 'late'
  | 'replies'
  | 'notConverged'
  | 'disturbed'
  | 'chosen'
  | 'let-go'

export interface TheoryApplicability {
  readonly theory: SpreadTheory | null
  readonly mismatch: TheoryMismatch | null
}

interface ApplicabilityOptions {
  readonly scenario: Scenario
  readonly activeFaults: readonly ActiveFault[]
  readonly trace: Trace
  readonly events: readonly ClusterEvent[]
  /** The tick at which the stamp was created. */
  readonly madeTick: number
  /** The end of the observed interval. */
  readonly tick: number
}

/** Returns the model for a stamp's spread, or the reason why none applies. */
export function theoryForSpread(options: ApplicabilityOptions): TheoryApplicability {
  const { scenario, trace, madeTick, tick } = options
  const mismatch = gossipModeMismatch(scenario) ?? (isDisturbed(options) ? 'disturbed' : null)
  if (mismatch !== null) return { theory: null, mismatch }
  if (chosenCallsOf(scenario, scenario.actions).some(({ from }) => from >= madeTick && from < tick))
    return { theory: null, mismatch: 'chosen' }
  const nodes = convergedCountAt(trace, madeTick)
  if (nodes === null) return { theory: null, mismatch: 'let-go' }
  if (nodes === 0) return { theory: null, mismatch: 'notConverged' }
  const { exchange, fanout } = gossipModeOf(scenario, nodes)
  return { theory: spreadTheory(nodes, exchange, fanout), mismatch: null }
}

/** Returns the model for a converged, fault-free cluster, or the reason why none applies. */
export function theoryForScenario(scenario: Scenario): TheoryApplicability {
  const mismatch = gossipModeMismatch(scenario) ?? (scenario.actions.every(isCall) ? null : 'disturbed')
  if (mismatch !== null) return { theory: null, mismatch }
  if (scenario.actions.length > 0) return { theory: null, mismatch: 'chosen' }
  const { exchange, fanout } = gossipModeOf(scenario, scenario.nodes)
  return { theory: spreadTheory(scenario.nodes, exchange, fanout), mismatch: null }
}

/** Returns the scenario's exchange direction and fanout. */
export function gossipModeOf({ params }: Scenario, nodes: number): GossipMode {
  const exchange = EXCHANGES.find((each) => each === params.exchange) ?? 'push'
  return { exchange, fanout: params.spread === 'broadcast' ? nodes - 1 : Number(params.fanout) }
}

/** Returns the assumption that the scenario's gossip settings violate, or null. */
export function gossipModeMismatch({ protocol, params }: Scenario): TheoryMismatch | null {
  if (!isEpidemic(protocol) || params.spread === 'relay') return 'protocol'
  if (params.topology !== 'full') return 'topology'
  if (params.stagger === true) return 'stagger'
  const { ticksPerRound: round, latencyMinTicks: minLatency, latencyMaxTicks: maxLatency } = params
  const hasReplies = params.exchange === 'pull' || params.exchange === 'push-pull'
  // Every message of a round, including its reply, must arrive before the next round starts.
  if ((hasReplies ? 2 : 1) * maxLatency >= round) return 'late'
  if (!hasReplies || params.snapshot === true) return null
  // The model requires that a reply carries nothing that its sender received in the same round. In push-pull
  // it could include a request's contents, and with widely varying latency it could include another reply's.
  return params.exchange === 'push-pull' || maxLatency >= 2 * minLatency ? 'replies' : null
}

/** Whether a fault was active or a member was suspected during the spread. */
export function isDisturbed({
  activeFaults,
  events,
  madeTick,
  tick,
}: Omit<ApplicabilityOptions, 'scenario' | 'trace'>): boolean {
  const hasFault = activeFaults.some(
    ({ from, until }) => from < tick && (from >= madeTick || until > madeTick),
  )
  return (
    hasFault || events.some((item) => item.tick >= madeTick && item.tick < tick && item.kind !== 'agreed')
  )
}
