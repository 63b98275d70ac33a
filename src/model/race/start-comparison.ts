/** Reads the current comparison, or starts one without a race. `start-race.ts` starts one with a race. */

import {
  type Comparison,
  comparisonOf,
  type Difference,
  differenceOf,
  NO_DIFFERENCE,
  readComparison,
} from '../../session/comparison/comparison.ts'
import type { RunHandle } from '../../session/session.ts'
import { setComparing } from '../../session/view-state.ts'
import type { Scenario } from '../../sim/core/scenario.ts'

/** Returns the current comparison, or null. */
export function currentComparison(run: RunHandle): Comparison | null {
  return readComparison(run.viewState.get().twin, run.registry)
}

/** Starts a comparison with a run that differs only by `difference`. */
export async function compareWith(run: RunHandle, difference: Partial<Difference>): Promise<void> {
  await run.compare(comparisonOf({ ...NO_DIFFERENCE, ...difference }, currentComparison(run)))
  setComparing(run.viewState, true)
}

/** Starts a comparison with another scenario, which must already be validated. */
export function compareWithScenario(run: RunHandle, scenario: Scenario): Promise<void> {
  return compareWith(run, differenceOf(run.store.get().scenario, scenario, run.registry))
}
