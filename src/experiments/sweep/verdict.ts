/** The one rule for whether two cells differ by more than chance: an exact two-sided sign test of their paired runs. */
import { rounded } from '../statistics.ts'
import { type BlockResult, valuesByTrial } from './block.ts'
import type { SweepPlan } from './plan.ts'
import { tableUnitOf } from './table.ts'

/** With five pairs, even a unanimous result has a probability of 1/16. */
export const MIN_PAIRS = 6
const SIGNIFICANCE = 0.05

/** A value for each trial number. Null is a run that did not finish, and a gap one that has not been made yet. */
export type Runs = readonly (number | null | undefined)[]

/** How the second side's runs compare with the first's. `unclear` does not say that the two are equal. */
export interface Verdict {
  readonly kind: 'lower' | 'higher' | 'unclear' | 'too-few-runs'
  readonly pairs: number
  /** The pairs in which the second run has the lower value, or is the only one to finish. */
  readonly lower: number
  /** The pairs in which it has the higher value, or is the only one not to finish. */
  readonly higher: number
}

/** Pairs the runs by trial number. Equal runs, and two unfinished ones, favour neither side. */
export function judgePairs(first: Runs, second: Runs): Verdict {
  let [pairs, lower, higher] = [0, 0, 0]
  for (const [trial, one] of first.entries()) {
    const other = second[trial]
    if (one === undefined || other === undefined) continue
    const [before, after] = [one ?? Number.POSITIVE_INFINITY, other ?? Number.POSITIVE_INFINITY]
    pairs++
    if (after < before) lower++
    if (after > before) higher++
  }
  const counts = { pairs, lower, higher }
  if (pairs < MIN_PAIRS) return { kind: 'too-few-runs', ...counts }
  if (signTest(lower, higher) > SIGNIFICANCE) return { kind: 'unclear', ...counts }
  return { kind: lower > higher ? 'lower' : 'higher', ...counts }
}

/** Whether the difference is more than chance. */
export function isClear({ kind }: Verdict): boolean {
  return kind === 'lower' || kind === 'higher'
}

/** Judges one outcome of two cells. Their sizes and rounds may differ, so values are compared per node and in ms. */
export function judgeCells(
  { plan, found }: { readonly plan: SweepPlan; readonly found: readonly BlockResult[] },
  outcome: string,
  first: number,
  second: number,
): Verdict {
  const runsOf = (cell: number): Runs => {
    const scenario = plan.cells[cell]?.scenario
    if (!scenario) return []
    const { unit, factor } = tableUnitOf(plan.measure.outcomes[outcome], scenario)
    const scale = unit === 'rounds' ? scenario.params.roundMs : factor
    // Rounding keeps equal values equal after they were scaled by different factors.
    return valuesByTrial(found, cell, outcome).map((value) => value && rounded(value * scale))
  }
  return judgePairs(runsOf(first), runsOf(second))
}

/** Returns the cells that a plan compares: its two lines at each value across, or its only two cells. */
export function comparedCells({ lines, cells }: SweepPlan): readonly (readonly [number, number])[] {
  if (lines?.values.length !== 2 && cells.length !== 2) return []
  const half = cells.length / 2
  return Array.from({ length: half }, (_, cell) => [cell, half + cell])
}

/** Returns the probability that a fair coin splits its throws at least this unevenly. */
function signTest(heads: number, tails: number): number {
  const throws = heads + tails
  let [all, extreme] = [0, 0]
  // Binomial coefficients overflow from about a thousand throws, so each is taken relative to the middle one.
  for (let count = Math.floor(throws / 2), weight = 1; count >= 0; count--) {
    const both = 2 * count === throws ? weight : 2 * weight
    all += both
    if (count <= Math.min(heads, tails)) extreme += both
    weight *= count / (throws - count + 1)
  }
  return extreme / all
}
