/** The ways to a comparison: whoever knows what is to be different says so, from anywhere on the page. */

import type { Scenario } from '../../core/scenario.ts'
import { showView } from '../../run/look-commands.ts'
import type { Run } from '../../run/run.ts'
import { type Comparison, comparisonOf, readComparison } from '../../run/twin/comparison.ts'
import { type Difference, differenceOf, NO_DIFFERENCE } from '../../run/twin/difference.ts'

/** What the run is compared with now; null while nothing is. */
export function comparisonNow(run: Run): Comparison | null {
  return readComparison(run.looks.get().twin, run.store.get().scenario, run.registry)
}

/** Puts a twin beside the run in which this is different, and nothing else. */
export async function compareWith(run: Run, difference: Partial<Difference>): Promise<void> {
  await run.compare(comparisonOf({ ...NO_DIFFERENCE, ...difference }, comparisonNow(run)))
  showView(run.looks, 'compare')
}

/** Puts another scenario beside the run, which was checked. */
export function compareWithScenario(run: Run, scenario: Scenario): Promise<void> {
  return compareWith(run, differenceOf(run.store.get().scenario, scenario, run.registry))
}
