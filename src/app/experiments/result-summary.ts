/** The sentences that sum up a sweep's results. */
import { type BlockResult, measuredOutcomes } from '../../experiments/sweep/block.ts'
import { differenceOf, MIN_RUNS, type Pair, pairsOf } from '../../experiments/sweep/difference.ts'
import { MAX_TRIAL_ROUNDS } from '../../experiments/sweep/measure.ts'
import type { SweepPlan } from '../../experiments/sweep/plan.ts'
import { comparableRow, type Row, sweepRows } from '../../experiments/sweep/table.ts'
import type { Messages } from '../../locales/index.ts'
import { SUSPECT } from '../../sim/core/members/belief.ts'
import { declarationNamed } from '../../sim/protocols/registry.ts'
import { cellLabel, cellsLabel, formatOutcome, outcomeTitle, valuesLabel } from './axis-labels.ts'

type Centre = 'mean' | 'p50'

/** What the page shows of a sweep. */
export interface ShownResults {
  readonly plan: SweepPlan
  readonly found: readonly BlockResult[]
  readonly outcome: string
  readonly centre: Centre
}

/** Up to this many cells are each named with their value. More are given as a range. */
const MAX_LISTED = 3

export function rowsOf(
  { plan, found }: Pick<ShownResults, 'plan' | 'found'>,
  outcome: string,
): readonly Row[] {
  return sweepRows(plan, found, [outcome]).map(comparableRow)
}

/**
 * Returns a paragraph for the outcome that is shown, then one for each outcome without which it would mislead. A
 * ready-made question has its own `answer` for the first.
 */
export function summarizeResults(shown: ShownResults, t: Messages, answer?: string): readonly string[] {
  const { plan, outcome, centre } = shown
  const paragraphOf = (name: string): string => {
    const rows = rowsOf(shown, name)
    const verdict = describeDifference(plan, rows, t)
    const { happened, trials } = totalsOf(rows)
    const isOwn = name === outcome
    const title = outcomeTitle(name, rows[0]?.unit === 'ms' ? undefined : rows[0]?.unit, t)
    const values = (isOwn && answer) || describeValues(plan, rows, isOwn ? centre : 'mean', t)
    const leftOut =
      happened > 0 && happened < trials && t.measure.unfinished(trials - happened, trials, MAX_TRIAL_ROUNDS)
    const text = [verdict, values, leftOut].filter(Boolean).join(t.steps.space)
    return isOwn && answer ? text : t.compare.is(title, text)
  }
  const accused = wrongEntriesWhereAccused(shown)
  const share = Math.min(...accused.map(({ mean }) => Number(mean)))
  const cells = plan.cells.filter((cell) => accused.some((row) => isSameCell(row, cell)))
  return [
    ...[outcome, ...companionsOf(shown, t)].map(paragraphOf),
    ...(cells.length > 0 ? [t.measure.stayAccused(cellsLabel(plan, cells, t), Math.floor(share))] : []),
    ...caveatsOf(shown, t),
  ]
}

export function isSameCell(one: Pick<Row, 'line' | 'across'>, other: Pick<Row, 'line' | 'across'>): boolean {
  return one.line === other.line && one.across === other.across
}

function totalsOf(rows: readonly Row[]): Pick<Row, 'happened' | 'trials'> {
  const total = (key: 'happened' | 'trials'): number => rows.reduce((sum, row) => sum + row[key], 0)
  return { happened: total('happened'), trials: total('trials') }
}

/** A timeout trades detection time against false positives, and a protocol may suspect often without any false positive. */
function companionsOf(shown: ShownResults, t: Messages): readonly string[] {
  const { plan, found, outcome } = shown
  const measured = measuredOutcomes(plan, found)
  if (plan.measure.name === 'weighing') {
    const costs = pairsOf(plan, rowsOf(shown, 'bytes')).some(
      (pair) => differenceOf(pair) === 'means' && !lookAlike(pair, t),
    )
    return ['allDetected', 'falsePositives', ...(costs ? ['bytes'] : [])].filter(
      (name) => name !== outcome && measured.includes(name),
    )
  }
  // A rumour that dies out early is heard for the last time early, too.
  if (plan.measure.name === 'telling' && outcome === 'lastHeard') return ['residue']
  if (plan.measure.name !== 'calm' || outcome !== 'falsePositives') return []
  const suspects = rowsOf(shown, 'falseAlarms').some(
    ({ mean }, cell) =>
      mean && declarationNamed(plan.cells[cell]?.scenario.protocol ?? '')?.beliefs.includes(SUSPECT),
  )
  return suspects ? ['falseAlarms'] : []
}

/** `weighing` counts neither suspicions nor wrong entries, so it says where only `calm` can tell. */
function caveatsOf(shown: ShownResults, t: Messages): readonly string[] {
  const { plan, found } = shown
  if (plan.measure.name !== 'weighing' || !measuredOutcomes(plan, found).includes('falsePositives')) return []
  const counts = rowsOf(shown, 'falsePositives').map(({ mean }) => Number(mean))
  // With this many, members may be accused most of the time, which lowers the count.
  const misleading = plan.cells.filter(({ scenario: { nodes } }, cell) => {
    const count = counts[cell] as number
    return (
      count >= (nodes * (nodes - 1)) / 2 &&
      plan.cells.some((other, at) => other.scenario.nodes === nodes && count < (counts[at] as number))
    )
  })
  if (misleading.length > 0) return [t.measure.mayStayAccused(cellsLabel(plan, misleading, t))]
  const suspect = plan.cells.every(({ scenario }) =>
    declarationNamed(scenario.protocol)?.beliefs.includes(SUSPECT),
  )
  return suspect ? [t.measure.suspicionsNotCounted] : []
}

/** Whether two means are the same once they are rounded for display. */
function lookAlike(pair: Pair, t: Messages): boolean {
  return new Set(pair.map(({ unit, mean }) => formatOutcome(unit, Number(mean), t))).size === 1
}

/** Says whether two lines or two cells differ by more than chance. Empty for any other plan. */
function describeDifference(plan: SweepPlan, rows: readonly Row[], t: Messages): string {
  const { difference } = t.measure
  const pairs = pairsOf(plan, rows)
  const kinds = pairs.map(differenceOf)
  const apart = pairs.filter((_, at) => kinds[at] === 'means' || kinds[at] === 'finished')
  if (pairs.length === 0) return ''
  if (kinds.includes('too-few-runs')) return difference.tooFew(MIN_RUNS)
  if (apart.length === 0) return difference.unclear
  if (pairs.length === 1 && kinds[0] === 'finished') {
    const counts = rows.map((row) =>
      t.measure.valueAt(t.measure.someRuns(row.happened, row.trials), cellLabel(plan, row, t)),
    )
    return difference.finished(t.format.list(counts))
  }
  if (pairs.length === 1) return apart.some((pair) => lookAlike(pair, t)) ? difference.tiny : difference.clear
  if (apart.length === pairs.length) return difference.everywhere
  const places = apart.map(([{ across }]) => across)
  return difference.somewhere(valuesLabel(plan, plan.across.name, places, t))
}

/** States a few cells' values, or the lowest and the highest of many, each with its cell. */
function describeValues(plan: SweepPlan, rows: readonly Row[], centre: Centre, t: Messages): string {
  const { measure, format } = t
  const finished = rows.filter(({ happened }) => happened > 0)
  const sorted = [...finished].sort((a, b) => Number(a[centre]) - Number(b[centre]))
  const [lowest, highest] = [sorted[0], sorted.at(-1)]
  if (!lowest || !highest) return measure.never
  const figureOf = (row: Row): string => formatOutcome(row.unit, Number(row[centre]), t)
  const named = (row: Row): string => measure.valueAt(figureOf(row), cellLabel(plan, row, t))
  const statistic = measure.centres[centre]
  if (figureOf(lowest) !== figureOf(highest))
    return finished.length <= MAX_LISTED
      ? measure.valueIs(statistic, format.list(finished.map(named)))
      : measure.valueRanges(statistic, named(lowest), named(highest))
  if (finished.length === 2 && rows.length === 2) return measure.bothAre(statistic, figureOf(lowest))
  // A value without a name would also speak for the cells that never finished.
  const places = format.list(finished.map((row) => cellLabel(plan, row, t)))
  return measure.valueIs(
    statistic,
    finished.length < rows.length ? measure.valueAt(figureOf(lowest), places) : figureOf(lowest),
  )
}

/** Spells out a few cells' confidence intervals, which are often too narrow to see in the chart. */
export function describeIntervals(plan: SweepPlan, rows: readonly Row[], t: Messages): string {
  const intervals = rows.flatMap((row) => {
    if (row.low === null || row.high === null) return []
    const ends = new Set([row.low, row.high].map((end) => formatOutcome(row.unit, end, t)))
    return t.measure.valueAt([...ends].join(' – '), cellLabel(plan, row, t))
  })
  return rows.length <= MAX_LISTED ? t.format.list(intervals) : ''
}

/** The outcomes that count the start of an accusation, however long it lasts. */
const ACCUSATIONS = ['falsePositives', 'falseAlarms', 'falseDeaths']
/** With this percentage of wrong entries, most members have an accuser most of the time. */
const MOSTLY_ACCUSED = 25

/**
 * Returns the `falsePairs` of the cells whose count of accusations is low only because members stay accused: many
 * entries are wrong, or clearly more than in a cell of the same line that has clearly more accusations.
 */
export function wrongEntriesWhereAccused(shown: Omit<ShownResults, 'centre'>): readonly Row[] {
  if (shown.plan.measure.name !== 'calm' || !ACCUSATIONS.includes(shown.outcome)) return []
  const [wrong, alarms] = [rowsOf(shown, 'falsePairs'), rowsOf(shown, 'falseAlarms')]
  const isBelow = (one?: Row, other?: Row): boolean => Number(one?.high ?? Number.NaN) < Number(other?.low)
  const verdicts = rowsOf(shown, 'falsePositives')
  const { across } = shown.plan
  return wrong.filter((row, cell) => {
    // An entry may also not say alive because its member is down, or has not been heard of yet.
    if (!alarms[cell]?.mean && !verdicts[cell]?.mean) return false
    const first = cell - (cell % across.values.length)
    const isInverted = (): boolean =>
      across.values.some(
        (_, at) => isBelow(wrong[first + at], row) && isBelow(alarms[cell], alarms[first + at]),
      )
    return Number(row.mean) >= MOSTLY_ACCUSED || (Number(row.mean) >= 1 && isInverted())
  })
}
