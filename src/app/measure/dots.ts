import { type BlockResult, TRIALS_PER_BLOCK } from '../../lab/sweep/block.ts'
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import { tableUnitOf } from '../../lab/sweep/unit.ts'
import type { TrialDot } from './measure-chart.tsx'

/** Returns each trial's value in the table's unit, skipping trials in which the outcome never occurred. */
export function trialDotsOf(
  { cells, measure }: SweepPlan,
  found: readonly BlockResult[],
  outcome: string,
): readonly TrialDot[] {
  return found.flatMap(({ cell, block, values }) => {
    const scenario = cells[cell]?.scenario
    const factor = scenario ? tableUnitOf(measure.outcomes[outcome], scenario).factor : 1
    return (values[outcome] ?? []).flatMap((value, i) =>
      value === null ? [] : [{ cell, trial: block * TRIALS_PER_BLOCK + i, value: value * factor }],
    )
  })
}
