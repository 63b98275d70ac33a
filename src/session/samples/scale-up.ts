/** Adapts a scenario to thousands of nodes. A timeout that is safe for a dozen causes false positives there. */
import { safeTimeoutRounds } from '../../sim/core/parameters/timeouts.ts'
import type { Scenario } from '../../sim/core/scenario.ts'

/** Returns T_fail in rounds; null if the protocol has no such timeout. */
export function timeoutRoundsOf({ params }: Scenario): number | null {
  return typeof params.tFailMs === 'number' ? params.tFailMs / params.roundMs : null
}

/** Returns the scenario with T_fail set to `rounds`, and T_cleanup scaled in proportion. */
export function withTimeoutRounds(scenario: Scenario, rounds: number): Scenario {
  const { params } = scenario
  const { tFailMs, tCleanupMs } = params
  if (typeof tFailMs !== 'number') return scenario
  const longer = { ...params, tFailMs: rounds * params.roundMs }
  if (typeof tCleanupMs !== 'number') return { ...scenario, params: longer }
  return {
    ...scenario,
    params: { ...longer, tCleanupMs: Math.round((tCleanupMs / tFailMs) * longer.tFailMs) },
  }
}

/** Starts SWIM with all members known. Otherwise the joins of thousands would be its only updates for a long time. */
export function withoutJoins(scenario: Scenario): Scenario {
  const { params } = scenario
  return params.acquainted === false ? { ...scenario, params: { ...params, acquainted: true } } : scenario
}

/** Returns the scenario with the settings that suit a large cluster; the same object if it has them. */
export function scaleUp(scenario: Scenario): Scenario {
  const safe = safeTimeoutRounds(scenario)
  return (timeoutRoundsOf(scenario) ?? safe) < safe
    ? withTimeoutRounds(scenario, safe)
    : withoutJoins(scenario)
}
