/** The sentences that sum up a sweep's results. */

import type { Messages } from '../../../locales/index.ts'
import { SUSPECT } from '../../../sim/core/members/belief.ts'
import { declarationNamed } from '../../../sim/protocols/registry.ts'
import { findingsIn } from '../messages/findings.ts'
import { measureIn } from '../messages/measure.ts'
import { type BlockResult, measuredOutcomes, valuesByTrial } from '../sweep/block.ts'
import { MAX_TRIAL_ROUNDS } from '../sweep/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import { comparedCells, isClear, judgeCells } from '../sweep/sign-test.ts'
import { comparableRow, countsEvents, type Row, sweepRows } from '../sweep/table.ts'
import { cellLabel, cellsLabel, formatOutcome, outcomeTitle } from './axis-labels.ts'
import { describeDifference } from './describe-difference.ts'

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

/** Returns an outcome's rows. Runs without any event say nothing about the size of a burst, so they get no interval. */
export function rowsOf(
  { plan, found }: Pick<ShownResults, 'plan' | 'found'>,
  outcome: string,
): readonly Row[] {
  return sweepRows(plan, found, [outcome])
    .map(comparableRow)
    .map((row) => (row.mean === 0 ? { ...row, low: null, high: null } : row))
}

/** Returns the number of a cell's runs that had any event, or null if the outcome counts no events. */
export function runsWithEvents(
  { plan, found }: Pick<ShownResults, 'plan' | 'found'>,
  outcome: string,
  cell: number,
): number | null {
  return countsEvents(plan, outcome) ? valuesByTrial(found, cell, outcome).filter(Boolean).length : null
}

/**
 * Returns a paragraph for the outcome that is shown, then one for each outcome without which it would mislead. A
 * ready-made question has its own `answer` for the first.
 */
export function summarizeResults(shown: ShownResults, t: Messages, answer?: string): readonly string[] {
  const { plan, outcome, centre } = shown
  const paragraphOf = (name: string): string => {
    const rows = rowsOf(shown, name)
    const { happened, trials } = totalsOf(rows)
    const leftOut =
      happened > 0 && happened < trials
        ? [measureIn(t).unfinished(trials - happened, trials, MAX_TRIAL_ROUNDS)]
        : []
    if (name === outcome && answer) return [answer, ...leftOut].join(t.steps.space)
    const { sentences, namesOutcome } = describeDifference(shown, rows, t)
    const unit = rows[0]?.unit === 'ms' ? undefined : rows[0]?.unit
    const statistic = { centre: name === outcome ? centre : 'mean', unit: namesOutcome ? unit : undefined }
    const text = [...sentences, ...describeValues(shown, rows, statistic, t), ...leftOut].join(t.steps.space)
    return namesOutcome ? text : t.compare.is(outcomeTitle(name, unit, t), text)
  }
  const accused = wrongEntriesWhereAccused(shown)
  const share = Math.min(...accused.map(({ mean }) => Number(mean)))
  const cells = plan.cells.filter((cell) => accused.some((row) => isSameCell(row, cell)))
  return [
    ...[outcome, ...companionsOf(shown, t)].map(paragraphOf),
    ...(cells.length > 0 ? [measureIn(t).stayAccused(cellsLabel(plan, cells, t), Math.floor(share))] : []),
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
    const bytes = rowsOf(shown, 'bytes').map(({ unit, mean }) => formatOutcome(unit, Number(mean), t))
    const costs = comparedCells(plan).some(
      ([one, other]) => bytes[one] !== bytes[other] && isClear(judgeCells(shown, 'bytes', one, other)),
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
export function caveatsOf(shown: ShownResults, t: Messages): readonly string[] {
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
  if (misleading.length > 0) return [measureIn(t).mayStayAccused(cellsLabel(plan, misleading, t))]
  const suspect = plan.cells.every(({ scenario }) =>
    declarationNamed(scenario.protocol)?.beliefs.includes(SUSPECT),
  )
  return suspect ? [measureIn(t).suspicionsNotCounted] : []
}

/** The statistic to state, and its unit unless a title before it has that. */
interface Statistic {
  readonly centre: Centre
  readonly unit: Row['unit'] | undefined
}

/** States a few cells' values, or the lowest and the highest of many, each with its cell. */
function describeValues(
  shown: ShownResults,
  rows: readonly Row[],
  { centre, unit }: Statistic,
  t: Messages,
): readonly string[] {
  const { plan } = shown
  const { format } = t
  const measure = measureIn(t)
  const finished = rows.filter(({ happened }) => happened > 0)
  const sorted = [...finished].sort((a, b) => Number(a[centre]) - Number(b[centre]))
  const [lowest, highest] = [sorted[0], sorted.at(-1)]
  if (!lowest || !highest) return [measure.never]
  if (highest.mean === 0 && countsEvents(plan, highest.outcome)) {
    const { happenedIn, runs } = findingsIn(t)
    return [happenedIn([runs(0, totalsOf(rows).happened)])]
  }
  const figureOf = (row: Row): string => formatOutcome(row.unit, Number(row[centre]), t)
  const named = (row: Row): string => measure.valueAt(figureOf(row), cellLabel(plan, row, t))
  const label = unit && measure.units[unit]
  const statistic = label ? measure.valueAt(measure.centres[centre], label) : measure.centres[centre]
  const listed = finished.length <= MAX_LISTED ? finished : [lowest, highest]
  const stated = (values: string): readonly string[] => [values, ...describeEvents(shown, rows, listed, t)]
  if (figureOf(lowest) !== figureOf(highest))
    return stated(
      listed === finished
        ? measure.valueIs(statistic, format.list(finished.map(named)))
        : measure.valueRanges(statistic, named(lowest), named(highest)),
    )
  if (finished.length === 2 && rows.length === 2) return stated(measure.bothAre(statistic, figureOf(lowest)))
  // A value without a name would also speak for the cells that never finished.
  const places = format.list(finished.map((row) => cellLabel(plan, row, t)))
  return stated(
    measure.valueIs(
      statistic,
      finished.length < rows.length ? measure.valueAt(figureOf(lowest), places) : figureOf(lowest),
    ),
  )
}

/** One burst can make a whole mean, so this says how many runs of the listed cells had an event, unless most did. */
function describeEvents(
  shown: ShownResults,
  rows: readonly Row[],
  listed: readonly Row[],
  t: Messages,
): readonly string[] {
  const { happenedIn, runs } = findingsIn(t)
  const counts = listed.map((row) => ({
    row,
    count: runsWithEvents(shown, row.outcome, rows.indexOf(row)) ?? row.happened,
  }))
  if (counts.every(({ row, count }) => count > row.happened / 2)) return []
  const texts = counts.map(({ row, count }) => {
    const text = runs(count, row.happened)
    return rows.length > 1 ? measureIn(t).valueAt(text, cellLabel(shown.plan, row, t)) : text
  })
  return [happenedIn(texts)]
}

/** Spells out a few cells' confidence intervals, which are often too narrow to see in the chart. */
export function describeIntervals(plan: SweepPlan, rows: readonly Row[], t: Messages): string {
  const intervals = rows.flatMap((row) => {
    if (row.low === null || row.high === null) return []
    const ends = new Set([row.low, row.high].map((end) => formatOutcome(row.unit, end, t)))
    return measureIn(t).valueAt([...ends].join(' – '), cellLabel(plan, row, t))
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
  const verdicts = rowsOf(shown, 'falsePositives')
  const { across } = shown.plan
  return wrong.filter((row, cell) => {
    // An entry may also not say alive because its member is down, or has not been heard of yet.
    if (!alarms[cell]?.mean && !verdicts[cell]?.mean) return false
    const first = cell - (cell % across.values.length)
    const isInverted = (): boolean =>
      across.values.some(
        (_, at) =>
          Number(wrong[first + at]?.mean) < Number(row.mean) &&
          Number(alarms[first + at]?.mean) > Number(alarms[cell]?.mean) &&
          judgeCells(shown, 'falsePairs', first + at, cell).kind === 'higher' &&
          judgeCells(shown, 'falseAlarms', first + at, cell).kind === 'lower',
      )
    return Number(row.mean) >= MOSTLY_ACCUSED || (Number(row.mean) >= 1 && isInverted())
  })
}
