/** A stored comparison has no digest of its second run, so only that run's scenario can tell whether it has changed. */
import { mayDifferSince } from '../../migrations/corrections.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { comparisonScenario, readComparison } from './comparison.ts'

/** Whether a corrected rule may have changed the run that `twin` describes, as stored in the edition `rules`. */
export function comparisonMayDiffer(
  rules: number | undefined,
  scenario: Scenario,
  twin: object | null,
  registry: Registry,
): boolean {
  const comparison = readComparison(twin, registry)
  const second = comparison && comparisonScenario(scenario, comparison, registry)
  return second?.ok === true && mayDifferSince(rules, second.value)
}
