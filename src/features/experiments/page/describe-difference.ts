/** Says which of two cells or lines is ahead, and in how many pairs of runs. */

import type { Messages } from '../../../locales/index.ts'
import { findingsIn } from '../messages/findings.ts'
import type { BlockResult } from '../sweep/block.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import {
  comparedCells,
  isClear,
  isSlight,
  judgePairs,
  MIN_PAIRS,
  type Runs,
  runsOf,
  type SignTest,
} from '../sweep/sign-test.ts'
import type { Row } from '../sweep/table.ts'
import { cellLabel, valuesLabel } from './axis-labels.ts'

interface Results {
  readonly plan: SweepPlan
  readonly found: readonly BlockResult[]
}

/** Two cells' rows of one outcome, and how the second compares with the first. */
interface Judged {
  readonly first: Row
  readonly second: Row
  readonly runs: readonly [Runs, Runs]
  readonly test: SignTest
}

export interface DifferenceText {
  readonly sentences: readonly string[]
  /** Otherwise the sentences need the outcome's name before them. */
  readonly namesOutcome: boolean
}

/** Describes the outcome of `rows`, of which there is one per cell. A plan that compares nothing gets no sentence. */
export function describeDifference(results: Results, rows: readonly Row[], t: Messages): DifferenceText {
  const { plan } = results
  const text = findingsIn(t)
  const points = comparedCells(plan).flatMap(([one, other]): Judged[] => {
    const [first, second] = [rows[one], rows[other]]
    if (!first?.trials || !second?.trials || first.happened + second.happened === 0) return []
    const runs = [runsOf(results, first.outcome, one), runsOf(results, first.outcome, other)] as const
    return [{ first, second, runs, test: judgePairs(...runs) }]
  })
  const unnamed = (...sentences: string[]): DifferenceText => ({ sentences, namesOutcome: false })
  const [point] = points
  if (!point) return unnamed()
  if (points.some(({ test }) => test.kind === 'too-few-runs')) return unnamed(text.tooFew(MIN_PAIRS))
  if (points.every(({ test }) => test.lower + test.higher === 0))
    return unnamed(text.allEqual(points.length * point.test.pairs))
  const clear = points.filter(({ test }) => isClear(test))
  const slight = clear.length > 0 && clear.every(({ runs }) => isSlight(...runs)) ? [text.slight] : []
  if (plan.cells.length === 2) {
    const { lower, higher, pairs } = point.test
    if (lower === higher) return unnamed(text.even(lower, pairs), ...describeFinished(plan, point, t))
    return { sentences: [...slight, ...describeCells(results, point, t)], namesOutcome: true }
  }
  if (clear.length === 0) return unnamed(text.mayBeChanceEverywhere)
  const elsewhere = clear.length < points.length ? [text.mayBeChanceElsewhere] : []
  return { sentences: [...slight, ...describeLines(plan, clear, t), ...elsewhere], namesOutcome: true }
}

function describeCells({ plan }: Results, judged: Judged, t: Messages): readonly string[] {
  const text = findingsIn(t)
  const { first, second, test } = judged
  const { lower, higher, pairs } = test
  // A side whose runs never finish is not "later", so the sentence is about the side that is ahead.
  const isAboutFirst = higher > lower && second.happened < first.happened
  const isLower = lower > higher || isAboutFirst
  const tally = { agree: Math.max(lower, higher), disagree: Math.min(lower, higher), pairs }
  // The difference of the means describes the pairs only if all of them finished and agree.
  const isUniform = tally.agree === pairs && first.happened + second.happened === 2 * pairs
  const gapMs = first.unit === 'ms' && isUniform ? Math.abs(Number(second.mean) - Number(first.mean)) : 0
  const shownMs = Math.round(gapMs / SHOWN_STEP_MS) * SHOWN_STEP_MS
  const claim = text.claim(
    cellLabel(plan, isAboutFirst ? first : second, t),
    claimOf(plan, [judged], t)(isLower, shownMs > 0 ? t.format.exactSeconds(shownMs) : ''),
    text.tally(tally),
  )
  return [
    ...(isClear(test) ? [] : [text.mayBeChance]),
    claim,
    ...(isClear(test) && tally.agree < pairs ? [text.moreThanChance] : []),
    ...describeFinished(plan, judged, t),
  ]
}

/** Says how many runs of each side finished, if that differs. */
function describeFinished(plan: SweepPlan, { first, second, test }: Judged, t: Messages): readonly string[] {
  if (first.happened === second.happened) return []
  const finishedIn = (row: Row) => ({ count: row.happened, side: cellLabel(plan, row, t) })
  return [findingsIn(t).finish(finishedIn(first), finishedIn(second), test.pairs)]
}

/** The precision of the means that follow. */
const SHOWN_STEP_MS = 10

/** One sentence for the points at which the second line is clearly lower, and one for those at which it is higher. */
function describeLines(plan: SweepPlan, clear: readonly Judged[], t: Messages): readonly string[] {
  const text = findingsIn(t)
  const { across, lines } = plan
  return (['lower', 'higher'] as const).flatMap((kind) => {
    const points = clear.filter(({ test }) => test.kind === kind)
    const [point] = points
    if (!point || !lines) return []
    const places = points.map(({ second }) => second.across)
    return text.claim(
      valuesLabel(plan, lines.name, lines.values.slice(1), t),
      claimOf(plan, points, t)(kind === 'lower', ''),
      text.tallyAt(
        Math.min(...points.map(({ test }) => test[kind])),
        point.test.pairs,
        places.length < across.values.length ? valuesLabel(plan, across.name, places, t) : '',
      ),
    )
  })
}

/** An unfinished run is late, but it need not have sent more, and an endless rumour may have reached everyone early. */
function claimOf({ measure }: SweepPlan, points: readonly Judged[], t: Messages) {
  const { claims, rank } = findingsIn(t)
  const rows = points.flatMap(({ first, second }) => [first, second])
  const { outcome = '', unit } = rows[0] ?? {}
  const isWait = (unit === 'ms' || unit === 'rounds') && measure.name !== 'telling'
  return ((isWait || rows.every(({ happened, trials }) => happened === trials)) && claims[outcome]) || rank
}
