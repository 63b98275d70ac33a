/** The one rule for whether two cells differ by more than chance: an exact two-sided sign test of their paired runs. */
import { rounded } from '../../../analysis/statistics.ts'
import { type BlockResult, valuesByTrial } from './block.ts'
import type { SweepPlan } from './plan.ts'
import { tableUnitOf } from './table.ts'

/** With five pairs, even a unanimous result has a probability of 1/16. */
export const MIN_PAIRS = 6
const SIGNIFICANCE = 0.05

/** A value for each trial number. Null is a run that did not finish, and a gap one that has not been made yet. */
export type Runs = readonly (number | null | undefined)[]

/** How the second side's runs compare with the first's. `unclear` does not say that the two are equal. */
export interface SignTest {
  readonly kind: 'lower' | 'higher' | 'unclear' | 'too-few-runs'
  readonly pairs: number
  /** The pairs in which the second run has the lower value, or is the only one to finish. */
  readonly lower: number
  /** The pairs in which it has the higher value, or is the only one not to finish. */
  readonly higher: number
}

type Pair = readonly [first: number | null, second: number | null]

/** Pairs the runs by trial number. */
function pairsOf(first: Runs, second: Runs): Pair[] {
  return first.flatMap((one, trial): Pair[] => {
    const other = second[trial]
    return one === undefined || other === undefined ? [] : [[one, other]]
  })
}

/** Equal runs, and two unfinished ones, favour neither side. */
export function judgePairs(first: Runs, second: Runs): SignTest {
  let [pairs, lower, higher] = [0, 0, 0]
  for (const [one, other] of pairsOf(first, second)) {
    const [before, after] = [one ?? Number.POSITIVE_INFINITY, other ?? Number.POSITIVE_INFINITY]
    pairs++
    if (after < before) lower++
    if (after > before) higher++
  }
  const counts = { pairs, lower, higher }
  if (pairs < MIN_PAIRS) return { kind: 'too-few-runs', ...counts }
  if (pValue(lower, higher) > SIGNIFICANCE) return { kind: 'unclear', ...counts }
  return { kind: lower > higher ? 'lower' : 'higher', ...counts }
}

/** Whether the difference is more than chance. */
export function isClear({ kind }: SignTest): boolean {
  return kind === 'lower' || kind === 'higher'
}

const MAX_SLIGHT_RATIO = 1.1

/**
 * Whether the sides barely differ: most pairs are equal, and the means are within a tenth of each other. The sign test
 * ignores equal pairs and sizes, so it may find such a difference clear.
 */
export function isSlight(first: Runs, second: Runs): boolean {
  const pairs = pairsOf(first, second)
  if (pairs.some(([one, other]) => (one === null) !== (other === null))) return false
  const finished = pairs.filter(([one]) => one !== null)
  const totals = ([0, 1] as const).map((side) => finished.reduce((sum, pair) => sum + Number(pair[side]), 0))
  const equal = finished.filter(([one, other]) => one === other).length
  return equal > finished.length / 2 && Math.max(...totals) <= MAX_SLIGHT_RATIO * Math.min(...totals)
}

interface Results {
  readonly plan: SweepPlan
  readonly found: readonly BlockResult[]
}

/** Judges one outcome of two cells. */
export function judgeCells(results: Results, outcome: string, first: number, second: number): SignTest {
  return judgePairs(runsOf(results, outcome, first), runsOf(results, outcome, second))
}

/** Returns one outcome of a cell. Sizes and rounds may differ between cells, so values are per node and in ms. */
export function runsOf({ plan, found }: Results, outcome: string, cell: number): Runs {
  const scenario = plan.cells[cell]?.scenario
  if (!scenario) return []
  const { unit, factor } = tableUnitOf(plan.measure.outcomes[outcome], scenario)
  const scale = unit === 'rounds' ? scenario.params.roundMs : factor
  // Rounding keeps equal values equal after they were scaled by different factors.
  return valuesByTrial(found, cell, outcome).map((value) => value && rounded(value * scale))
}

/** Returns the cells that a plan compares: its two lines at each value across, or its only two cells. */
export function comparedCells({ lines, cells }: SweepPlan): readonly (readonly [number, number])[] {
  if (lines?.values.length !== 2 && cells.length !== 2) return []
  const half = cells.length / 2
  return Array.from({ length: half }, (_, cell) => [cell, half + cell])
}

/** Returns the probability that a fair coin splits its throws at least this unevenly. */
function pValue(heads: number, tails: number): number {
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
