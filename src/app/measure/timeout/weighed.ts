/** One setting's results so far, in an operator's units. */
import type { BlockResult } from '../../../lab/sweep/block.ts'
import type { SweepPlan } from '../../../lab/sweep/plan.ts'
import { type Row, sweepRows } from '../../../lab/sweep/table.ts'
import { type TimeoutSetting, timeoutSettingOf } from './question.ts'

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

/** Summarises the settings that have a finished run. Each node is assumed to pause `pausesPerDay` times a day. */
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
