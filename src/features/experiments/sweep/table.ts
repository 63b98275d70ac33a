/** Aggregates a sweep's results into a table with one row per cell and outcome, in comparable units. */

import { scriptCsv } from '../../../analysis/csv.ts'
import { intervalOfCounts, intervalOfMean, rounded, summarize } from '../../../analysis/statistics.ts'
import { TIMEOUTS } from '../../../sim/core/parameters/main-parameter.ts'
import { type ParameterValue, type Params, valueIn } from '../../../sim/core/parameters/parameter.ts'
import { hasGrowingDefault } from '../../../sim/core/parameters/timeouts.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { err, ok, type Result } from '../../../sim/core/result.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { DECLARATIONS } from '../../../sim/protocols/registry.ts'
import { type BlockResult, blocksOf, measuredOutcomes, type TrialBlock } from './block.ts'
import { isFigure, MILLION, type OutcomeUnit, STEADY_ROUNDS } from './measure.ts'
import type { Cell, SweepPlan } from './plan.ts'

export interface Row {
  readonly line: ParameterValue | null
  readonly across: ParameterValue
  readonly outcome: string
  readonly unit: TableUnit
  readonly trials: number
  /** The number of trials in which the outcome occurred. */
  readonly happened: number
  /** The mean over those trials, or null if there were none. */
  readonly mean: number | null
  /** The 90 % confidence interval of the mean. If no run had an event, `high` holds only if events come one at a time. */
  readonly low: number | null
  readonly high: number | null
  /** The sample standard deviation. */
  readonly sd: number | null
  readonly p05: number | null
  readonly p50: number | null
  readonly p95: number | null
  /** The cell's period, if the outcome is in rounds and the plan's periods differ. See `comparableRow`. */
  readonly roundMs?: number
  /** The cell's timeouts by parameter, which the plan may have left to their defaults. */
  readonly timeouts: Params
}

/** Returns the rules edition under which the results were measured. */
export function editionOf(found: readonly BlockResult[]): number {
  return found[0]?.rules ?? RULES_EDITION
}

/** Aggregates a plan's blocks, given in any order. Each must appear exactly once, all under one edition. */
export function sweepTable(plan: SweepPlan, found: readonly BlockResult[]): Result<readonly Row[]> {
  const seen = new Set<string>()
  for (const one of found) {
    if (one.plan !== plan.key || one.rules !== editionOf(found))
      return err('other-rules', { value: nameOf(one) })
    if (seen.has(nameOf(one))) return err('already-there', { name: nameOf(one) })
    seen.add(nameOf(one))
  }
  const missing = blocksOf(plan).find((block) => !seen.has(nameOf(block)))
  return missing ? err('missing', { name: nameOf(missing) }) : ok(sweepRows(plan, found))
}

/** Returns the rows for the results so far, for every cell and by default for every outcome. */
export function sweepRows(
  plan: SweepPlan,
  found: readonly BlockResult[],
  outcomes: readonly string[] = measuredOutcomes(plan, found),
): readonly Row[] {
  const byCell: BlockResult[][] = plan.cells.map(() => [])
  for (const one of found) byCell[one.cell]?.push(one)
  // Sum in trial order, so that rounding errors do not depend on the order of arrival.
  for (const parts of byCell) parts.sort((a, b) => a.block - b.block)
  return plan.cells.flatMap((cell, at) =>
    outcomes.map((outcome) => rowOf(plan, cell, byCell[at] ?? [], outcome)),
  )
}

function rowOf(
  plan: SweepPlan,
  { line, across, scenario }: Cell,
  parts: readonly BlockResult[],
  outcome: string,
): Row {
  const { unit, factor } = tableUnitOf(plan.measure.outcomes[outcome], scenario)
  const all = parts.flatMap(({ values }) => values[outcome] ?? [])
  const happened = all.filter((value) => value !== null)
  const scaled = Float64Array.from(happened, (value) => value * factor)
  const { roundMs } = scenario.params
  const isMixed = unit === 'rounds' && plan.cells.some((cell) => cell.scenario.params.roundMs !== roundMs)
  const labels = { line, across, outcome, unit, ...(isMixed && { roundMs }), timeouts: timeoutsOf(scenario) }
  const counts = { trials: all.length, happened: happened.length }
  if (happened.length === 0) return { ...labels, ...counts, ...NO_STATISTICS }
  const { mean, sd, quantiles } = summarize(scaled)
  const isRare = countsEvents(plan, outcome)
  const interval = isRare ? intervalOfCounts(happened) : intervalOfMean(mean, sd, happened.length)
  const scale = isRare ? factor : 1
  const [least, most] = plan.measure.ranges?.[outcome] ?? [
    0,
    unit === 'percent' ? 100 : Number.POSITIVE_INFINITY,
  ]
  // With few trials, the formulas reach past what the quantity can be.
  const low = interval && Math.max(Math.min(least, mean), rounded(interval.low * scale))
  const high = interval && Math.min(Math.max(most, mean), rounded(interval.high * scale))
  return { ...labels, ...counts, mean, low, high, sd, ...quantiles }
}

function timeoutsOf(scenario: Scenario): Params {
  const { params } = scenario
  const timeouts = scenarioDeclaration(scenario, { protocols: DECLARATIONS }).parameters.filter(
    (parameter) =>
      (TIMEOUTS.includes(parameter.name) || hasGrowingDefault(parameter)) &&
      parameter.applies?.(params) !== false,
  )
  return Object.fromEntries(timeouts.map((parameter) => [parameter.name, valueIn(params, parameter)]))
}

/** Rare events, whose rate is not zero just because no trial saw one. */
const RARE: readonly OutcomeUnit[] = ['verdicts', 'alarms', 'pauses', 'pairs', 'missed']

/** Whether an outcome counts events, which most runs may lack and a few may have in bursts. */
export function countsEvents({ measure }: SweepPlan, outcome: string): boolean {
  return RARE.includes(measure.outcomes[outcome] ?? 'ticks')
}

const NO_STATISTICS = { mean: null, low: null, high: null, sd: null, p05: null, p50: null, p95: null }

/** Converts a row's statistics from rounds to ms. */
function statisticsInMs(row: Row, roundMs: number): Pick<Row, keyof typeof NO_STATISTICS> {
  const inMs = (rounds: number | null): number | null => rounds && rounded(rounds * roundMs)
  const { mean, low, high, sd, p05, p50, p95 } = row
  return {
    mean: inMs(mean),
    low: inMs(low),
    high: inMs(high),
    sd: inMs(sd),
    p05: inMs(p05),
    p50: inMs(p50),
    p95: inMs(p95),
  }
}

/** Returns a row in a unit that all its plan's cells share: ms in place of rounds of different lengths. */
export function comparableRow(row: Row): Row {
  return row.roundMs ? { ...row, unit: 'ms', ...statisticsInMs(row, row.roundMs) } : row
}

function nameOf({ cell, block }: TrialBlock): string {
  return `cell ${cell}, block ${block}`
}

const COLUMNS = [
  ...(['line', 'across', 'outcome', 'unit', 'trials', 'happened'] as const),
  ...(['mean', 'low', 'high', 'sd', 'p05', 'p50', 'p95'] as const),
]

/** Formats the rows as JSON, with the plan needed to reproduce them. */
export function asJson(rows: readonly Row[], plan: string, rules = RULES_EDITION): string {
  const withMs = rows.map((row) => (row.roundMs ? { ...row, ms: statisticsInMs(row, row.roundMs) } : row))
  return JSON.stringify({
    rules,
    plan: JSON.parse(plan) as unknown,
    rows: withMs.filter(({ outcome }) => !isFigure(outcome)),
    figures: withMs.filter(({ outcome }) => isFigure(outcome)),
  })
}

/** Formats the rows as CSV, by default for scripts, followed by the plan needed to reproduce them. */
export function asCsv(rows: readonly Row[], plan: string, write = scriptCsv): string {
  const withMs = rows.flatMap((row) => (row.roundMs ? [row, comparableRow(row)] : [row]))
  return write([COLUMNS, ...withMs.map((row) => COLUMNS.map((name) => row[name]))], plan)
}

/**
 * The units of a table. Values are normalised per node and time, so that cells of different size and period
 * compare.
 */
type TableUnit =
  | 'ms'
  | 'rounds'
  | 'times'
  | 'verdicts/run'
  | 'number'
  | 'percent'
  | 'messages/node'
  | 'bytes/node'
  | 'alarms/node/hour'
  | 'messages/node/s'
  | 'bytes/node/s'

const MS_PER_HOUR = 3_600_000

/** Returns an outcome's table unit and the factor that converts a trial's value to it. */
export function tableUnitOf(
  counted: OutcomeUnit | undefined,
  { nodes, params }: Scenario,
): { readonly unit: TableUnit; readonly factor: number } {
  const { roundMs, ticksPerRound } = params
  const nodeMs = nodes * STEADY_ROUNDS * roundMs
  switch (counted) {
    case 'alarms':
      return { unit: 'alarms/node/hour', factor: MS_PER_HOUR / nodeMs }
    case 'verdicts':
      return { unit: 'verdicts/run', factor: 1 }
    case 'pairs':
      return { unit: 'percent', factor: 100 / (nodes * (nodes - 1) * STEADY_ROUNDS) }
    case 'missed':
      return { unit: 'percent', factor: 100 / nodes }
    case 'told':
      return { unit: 'messages/node', factor: 1 / nodes }
    case 'weight':
      return { unit: 'bytes/node', factor: 1 / nodes }
    case 'messages':
      return { unit: 'messages/node/s', factor: 1000 / nodeMs }
    case 'bytes':
      return { unit: 'bytes/node/s', factor: 1000 / nodeMs }
    case 'messageRate':
      return { unit: 'messages/node/s', factor: 1 / MILLION }
    case 'byteRate':
      return { unit: 'bytes/node/s', factor: 1 / MILLION }
    case 'number':
      return { unit: 'number', factor: 1 / MILLION }
    case 'share':
      return { unit: 'percent', factor: 100 / MILLION }
    case 'rounds':
      return { unit: 'rounds', factor: 1 }
    case 'pauses':
      return { unit: 'times', factor: 1 }
    default:
      return { unit: 'ms', factor: roundMs / ticksPerRound }
  }
}
