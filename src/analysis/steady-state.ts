/** Measures the traffic and the false positives of a cluster in which nobody fails. */
import type { Scenario } from '../sim/core/scenario.ts'
import type { Checkpoint } from '../sim/engine/traced/checkpoint.ts'
import { rounded } from './statistics.ts'
import { watchCluster } from './watched-cluster.ts'

export interface SteadyState {
  /** The length of the measurement. */
  readonly rounds: number
  /** Per node and hour of virtual time. */
  readonly falsePositives: number
  /** Changes to suspected or worse, per node and hour of virtual time. */
  readonly falseAlarms: number
  /** Changes to dead or removed, per node and hour of virtual time. */
  readonly falseDeaths: number
  /** Per node and period. */
  readonly messages: { readonly sent: number; readonly received: number }
  readonly bytes: { readonly sent: number; readonly received: number }
}

const MS_PER_HOUR = 3_600_000

/**
 * Runs a warmed-up cluster for `rounds` and returns its traffic and false positive rates. The rates include the
 * accusations that remain from the warm-up, since one that never ends is never made again.
 */
export function measureSteadyState(scenario: Scenario, warm: Checkpoint, rounds: number): SteadyState {
  const { nodes, params } = scenario
  const cluster = watchCluster(scenario, { from: warm })
  cluster.run(warm.coordinator.now + rounds * params.ticksPerRound)
  const totals = cluster.take()
  const periods = nodes * rounds
  const hours = (periods * params.roundMs) / MS_PER_HOUR
  return {
    rounds,
    falsePositives: rounded(cluster.falsePositives() / hours),
    falseAlarms: rounded(totals.alarms / hours),
    falseDeaths: rounded(totals.deaths / hours),
    messages: { sent: rounded(totals.sent / periods), received: rounded(totals.received / periods) },
    bytes: { sent: rounded(totals.sentBytes / periods), received: rounded(totals.receivedBytes / periods) },
  }
}
