import { type Found, TRIALS_A_BLOCK } from '../../lab/sweep/block.ts'
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import { unitOf } from '../../lab/sweep/unit.ts'
import type { Dot } from './measure-chart.tsx'

/** Returns each trial's value in the table's unit, skipping trials in which the outcome never occurred. */
export function dotsOf(
  { cells, measure }: SweepPlan,
  found: readonly Found[],
  outcome: string,
): readonly Dot[] {
  return found.flatMap(({ cell, block, values }) => {
    const scenario = cells[cell]?.scenario
    const factor = scenario ? unitOf(measure.outcomes[outcome], scenario).factor : 1
    return (values[outcome] ?? []).flatMap((value, i) =>
      value === null ? [] : [{ cell, trial: block * TRIALS_A_BLOCK + i, value: value * factor }],
    )
  })
}
