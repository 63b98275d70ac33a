/** Summarises the results of each timeout setting and recommends one. */
import type { BlockResult } from '../../../experiments/sweep/block.ts'
import type { SweepPlan } from '../../../experiments/sweep/plan.ts'
import { type Row, sweepRows } from '../../../experiments/sweep/table.ts'
import { type TimeoutSetting, timeoutSettingOf } from './timeout-plan.ts'

export interface TimeoutRecommendation {
  /** The fastest setting with no false positive so far; null if all had one. */
  readonly quickest: SettingResult | null
  /** The setting with the fewest false positives. */
  readonly calmest: SettingResult
  /**
   * The default of the fastest setting's system, if it is slower and also had no false positive. The runs
   * then give no reason to shorten the timeout. Null otherwise.
   */
  readonly shipped: SettingResult | null
  /** The recommended setting. */
  readonly named: SettingResult
  /**
   * The bound on false positives per node and day that `moreRuns` more runs would give the fastest setting.
   */
  readonly goal: number
  /** 0 if it would take too many. */
  readonly moreRuns: number
}

/** The most runs per setting worth suggesting. */
const MAX_RUNS = 1000

/** Fewer runs per setting are too noisy for a recommendation. */
const MIN_RUNS = 3
/** The number of runs suggested in that case. */
export const DEFAULT_TIMEOUT_RUNS = 20

/** Recommends a setting; null until every setting has enough runs. */
export function recommendTimeout(
  settings: readonly SettingResult[],
  trials: number,
): TimeoutRecommendation | null {
  const [first] = settings
  if (first === undefined || settings.some(({ runs }) => runs < MIN_RUNS)) return null
  const quicker = (one: SettingResult, other: SettingResult): SettingResult =>
    other.noticedMs < one.noticedMs ? other : one
  const withoutFalsePositives = settings.filter(({ falseDeaths }) => falseDeaths === 0)
  const quickest = withoutFalsePositives.length > 0 ? withoutFalsePositives.reduce(quicker) : null
  const calmest = settings.reduce((one, other) => (other.falseDeaths < one.falseDeaths ? other : one))
  const shipped = quickest && (withoutFalsePositives.find((one) => isSlowerDefault(one, quickest)) ?? null)
  const named = shipped ?? quickest ?? calmest
  const { high } = quickest ?? calmest
  // Doubling the runs without a false positive halves the bound. Aim for the next power of ten, and for at
  // most one a day, since a bound of ten a day is useless.
  const goal = Math.min(1, 10 ** (Math.ceil(Math.log10(high)) - 1))
  const all = Math.ceil((trials * high) / goal)
  return {
    quickest,
    calmest,
    shipped,
    named,
    goal,
    moreRuns: quickest !== null && all <= MAX_RUNS ? all - trials : 0,
  }
}

function isSlowerDefault({ system, value, noticedMs }: SettingResult, quickest: SettingResult): boolean {
  return system === quickest.system && value === system.shipped && noticedMs > quickest.noticedMs
}

export interface SettingResult extends TimeoutSetting {
  /** The index of its cell in the plan. */
  readonly cell: number
  /** The number of finished runs. */
  readonly runs: number
  /** Time until all nodes detect a failure: the median, and the range that holds 90 % of the runs. */
  readonly noticedMs: number
  readonly fromMs: number
  readonly toMs: number
  /** False positives per node and day: the mean and its 90 % interval. */
  readonly falseDeaths: number
  readonly low: number
  readonly high: number
  /** Bytes per node and second. */
  readonly bytes: number
}

const HOURS_PER_DAY = 24

/**
 * Summarises the settings that have a finished run. Each node is assumed to pause `pausesPerDay` times a day.
 */
export function summariseSettings(
  plan: SweepPlan,
  found: readonly BlockResult[],
  pausesPerDay: number,
): readonly SettingResult[] {
  const rows = sweepRows(plan, found)
  const outcomes = Object.keys(plan.measure.outcomes)
  const rowOf = (cell: number, outcome: string): Row | undefined =>
    rows[cell * outcomes.length + outcomes.indexOf(outcome)]
  return plan.across.values.flatMap((name, cell) => {
    const setting = timeoutSettingOf(name)
    const noticed = rowOf(cell, 'noticed')
    const calm = rowOf(cell, 'falseDeaths')
    const paused = rowOf(cell, 'pausedDeaths')
    if (setting === null || noticed?.p50 == null || calm == null || paused == null) return []
    const pauses = hasPause(plan, cell) ? pausesPerDay : 0
    const daily = (figure: 'mean' | 'low' | 'high'): number =>
      (calm[figure] ?? 0) * HOURS_PER_DAY + Math.min(1, paused[figure] ?? 0) * pauses
    return {
      ...setting,
      cell,
      runs: noticed.trials,
      noticedMs: noticed.p50,
      fromMs: noticed.p05 ?? 0,
      toMs: noticed.p95 ?? 0,
      falseDeaths: daily('mean'),
      low: daily('low'),
      high: daily('high'),
      bytes: rowOf(cell, 'bytes')?.mean ?? 0,
    }
  })
}

/** Whether a cell's scenario includes a process pause. */
export function hasPause({ cells }: SweepPlan, cell: number): boolean {
  return cells[cell]?.scenario.actions.some(({ kind }) => kind === 'freeze') ?? false
}
