/** Judges, from their confidence intervals, whether two cells differ by more than chance. */
import { intervalOfCounts } from '../statistics.ts'
import type { SweepPlan } from './plan.ts'
import type { Row } from './table.ts'

/**
 * `means`: the intervals of the means do not overlap. `finished`: those of the number of runs that got there do not.
 * `unclear` does not say that the cells are equal.
 */
export type Difference = 'means' | 'finished' | 'unclear' | 'too-few-runs'

/** Fewer runs of an outcome in whole rounds are often all equal by chance, and their interval then has no width. */
export const MIN_RUNS = 5

export type Pair = readonly [Row, Row]

/** Pairs up one outcome's rows: the two lines at each value across, or the only two cells. Other plans have no pairs. */
export function pairsOf({ lines }: SweepPlan, rows: readonly Row[]): readonly Pair[] {
  if (lines?.values.length !== 2 && rows.length !== 2) return []
  const half = rows.length / 2
  return rows.slice(0, half).map((row, at) => [row, rows[half + at] as Row])
}

export function differenceOf([one, other]: Pair): Difference {
  if (Math.min(one.trials, other.trials) < MIN_RUNS) return 'too-few-runs'
  if (areApart(unfinishedOf(one), unfinishedOf(other))) return 'finished'
  return Math.min(one.happened, other.happened) >= MIN_RUNS && areApart(one, other) ? 'means' : 'unclear'
}

type Bounds = Pick<Row, 'low' | 'high'>

function unfinishedOf({ trials, happened }: Row): Bounds {
  return intervalOfCounts(Array.from({ length: trials }, (_, trial) => (trial < happened ? 0 : 1)))
}

function areApart(one: Bounds, other: Bounds): boolean {
  return Number(one.high) < Number(other.low) || Number(other.high) < Number(one.low)
}
