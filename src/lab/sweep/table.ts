/** What a sweep comes to: one row for each cell and outcome. */
import { RULES } from '../../core/digest.ts'
import type { ParameterValue } from '../../core/parameter.ts'
import { bad, good, type Result } from '../../core/problem.ts'
import { intervalOfCounts, intervalOfMean } from '../interval.ts'
import { rounded, summarize } from '../statistics.ts'
import { blocksOf, type Found, type TrialBlock } from './block.ts'
import type { Counted } from './measure.ts'
import type { Cell, SweepPlan } from './plan.ts'
import { type TableUnit, unitOf } from './unit.ts'

export interface Row {
  readonly line: ParameterValue | null
  readonly across: ParameterValue
  readonly outcome: string
  readonly unit: TableUnit
  readonly trials: number
  /** In how many of them it happened at all. */
  readonly happened: number
  /** Over those; null when there was none. */
  readonly mean: number | null
  /** Nine in ten of such intervals contain the true mean; of alarms that never came, `high` is what they stay below. */
  readonly low: number | null
  readonly high: number | null
  /** The standard deviation of one trial. */
  readonly sd: number | null
  readonly p05: number | null
  readonly p50: number | null
  readonly p95: number | null
}

/** Adds up all blocks of a plan, in whatever order they come: each of them once, and all by the same rules. */
export function tableOf(plan: SweepPlan, found: readonly Found[]): Result<readonly Row[]> {
  const places = new Set<string>()
  for (const one of found) {
    if (one.plan !== plan.key || one.rules !== RULES) return bad('other-rules', { value: nameOf(one) })
    if (places.has(nameOf(one))) return bad('already-there', { name: nameOf(one) })
    places.add(nameOf(one))
  }
  const missing = blocksOf(plan).find((block) => !places.has(nameOf(block)))
  return missing ? bad('missing', { name: nameOf(missing) }) : good(rowsOf(plan, found))
}

/** The rows of what was found so far, for each cell; left out, of every outcome. */
export function rowsOf(
  plan: SweepPlan,
  found: readonly Found[],
  outcomes: readonly string[] = Object.keys(plan.measure.outcomes),
): readonly Row[] {
  const byCell: Found[][] = plan.cells.map(() => [])
  for (const one of found) byCell[one.cell]?.push(one)
  // Numbers are added in the order of the trials, so that the last digits are the same for whoever does it.
  for (const parts of byCell) parts.sort((a, b) => a.block - b.block)
  return plan.cells.flatMap((cell, at) =>
    outcomes.map((outcome) => rowOf(plan, cell, byCell[at] ?? [], outcome)),
  )
}

function rowOf(
  plan: SweepPlan,
  { line, across, scenario }: Cell,
  parts: readonly Found[],
  outcome: string,
): Row {
  const { unit, factor } = unitOf(plan.measure.outcomes[outcome], scenario)
  const all = parts.flatMap(({ values }) => values[outcome] ?? [])
  const happened = all.filter((value) => value !== null)
  const scaled = Float64Array.from(happened, (value) => value * factor)
  const said = { line, across, outcome, unit }
  const counts = { trials: all.length, happened: happened.length }
  if (happened.length === 0) return { ...said, ...counts, ...NOTHING }
  const { mean, sd, quantiles } = summarize(scaled)
  const isRare = RARE.includes(plan.measure.outcomes[outcome] ?? 'ticks')
  const interval = isRare ? intervalOfCounts(happened) : intervalOfMean(mean, sd, happened.length)
  const scale = isRare ? factor : 1
  const low = interval && rounded(interval.low * scale)
  const high = interval && rounded(interval.high * scale)
  return { ...said, ...counts, mean, low, high, sd, ...quantiles }
}

/** What may never happen in many trials, which does not mean that it cannot. */
const RARE: readonly Counted[] = ['alarms', 'pauses', 'pairs', 'missed']

const NOTHING = { mean: null, low: null, high: null, sd: null, p05: null, p50: null, p95: null }

function nameOf({ cell, block }: TrialBlock): string {
  return `cell ${cell}, block ${block}`
}

const COLUMNS = [
  ...(['line', 'across', 'outcome', 'unit', 'trials', 'happened'] as const),
  ...(['mean', 'low', 'high', 'sd', 'p05', 'p50', 'p95'] as const),
]

/** The rows for a program, with the plan by which anybody can measure them again. */
export function asJson(rows: readonly Row[], plan: string): string {
  return JSON.stringify({ rules: RULES, plan: JSON.parse(plan) as unknown, rows })
}

/** The rows for a spreadsheet, and below them the plan, by which anybody can measure them again. */
export function asCsv(rows: readonly Row[], plan: string): string {
  const quoted = (value: ParameterValue | null): string =>
    typeof value === 'string' && /[",\n]/.test(value)
      ? `"${value.replaceAll('"', '""')}"`
      : String(value ?? '')
  const lines = rows.map((row) => COLUMNS.map((name) => quoted(row[name])).join(','))
  return [COLUMNS.join(','), ...lines, `# ${plan}`].join('\n')
}
