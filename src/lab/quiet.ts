/** Measures the traffic and the false positives of a cluster in which no node fails. */
import type { Scenario } from '../core/scenario.ts'
import type { Checkpoint } from '../fleet/checkpoint.ts'
import { createUntracedEngine } from './cluster.ts'
import { rounded } from './statistics.ts'
import { type ClusterCounts, createCounter } from './tally.ts'

export interface SteadyState {
  /** The length of the measurement. */
  readonly rounds: number
  /** Changes from live to suspected or worse, per node and hour of virtual time. */
  readonly falseAlarms: number
  /** Changes from listed to dead or removed, per node and hour of virtual time. */
  readonly falseDeaths: number
  /** Per node and period. */
  readonly messages: { readonly sent: number; readonly received: number }
  readonly bytes: { readonly sent: number; readonly received: number }
}

const MS_PER_HOUR = 3_600_000

/** Runs a warmed-up cluster for `rounds` and returns its traffic and false positive rates. */
export function measureSteadyState(scenario: Scenario, warm: Checkpoint, rounds: number): SteadyState {
  const { nodes, params } = scenario
  const totals = watchQuiet(scenario, warm)(rounds)
  const periods = nodes * rounds
  const hours = (periods * params.roundMs) / MS_PER_HOUR
  return {
    rounds,
    falseAlarms: rounded(totals.alarms / hours),
    falseDeaths: rounded(totals.deaths / hours),
    messages: { sent: rounded(totals.sent / periods), received: rounded(totals.received / periods) },
    bytes: { sent: rounded(totals.sentBytes / periods), received: rounded(totals.receivedBytes / periods) },
  }
}

/**
 * Starts a cluster, optionally from a checkpoint. The returned function runs more rounds and returns their
 * counts.
 */
function watchQuiet(scenario: Scenario, from?: Checkpoint): (rounds: number) => ClusterCounts {
  const { nodes, params } = scenario
  let tick = from?.coordinator.now ?? 0
  // Messages already in flight are not counted.
  const { recordOf, take } = createCounter(nodes, tick)
  const cluster = createUntracedEngine({ scenario, recordOf, ...(from ? { from } : {}) })
  return (rounds) => {
    tick += rounds * params.ticksPerRound
    cluster.run(tick)
    return take()
  }
}
