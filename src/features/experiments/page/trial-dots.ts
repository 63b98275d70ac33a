/** The single runs behind a chart. */
import { type BlockResult, TRIALS_PER_BLOCK } from '../sweep/block.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import { type Row, tableUnitOf } from '../sweep/table.ts'

export interface TrialDot {
  readonly cell: number
  readonly trial: number
  /** In the table's unit. Infinite if the run did not finish. */
  readonly value: number
}

/** Returns every trial's value for the outcome of the rows, of which there is one per cell. */
export function trialDotsOf(
  { cells, measure }: SweepPlan,
  found: readonly BlockResult[],
  rows: readonly Row[],
): readonly TrialDot[] {
  return found.flatMap(({ cell, block, values }) => {
    const [row, scenario] = [rows[cell], cells[cell]?.scenario]
    if (!row || !scenario) return []
    const factor = tableUnitOf(measure.outcomes[row.outcome], scenario).factor * (row.roundMs ?? 1)
    return (values[row.outcome] ?? []).map((value, i) => ({
      cell,
      trial: block * TRIALS_PER_BLOCK + i,
      value: (value ?? Number.POSITIVE_INFINITY) * factor,
    }))
  })
}

/** Returns the run with the highest value, which is an unfinished one if there is any. */
export function worstOf(dots: readonly TrialDot[]): TrialDot | undefined {
  return dots.reduce((worst, dot) => (worst && worst.value >= dot.value ? worst : dot), dots[0])
}
