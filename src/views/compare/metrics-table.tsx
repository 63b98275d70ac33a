/** The table of the metrics of both runs in a comparison. */
import type { Messages } from '../../locales/index.ts'
import { presenterFor } from '../../model/presenters/registry.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { roundsToReach, spreadCurve } from '../../model/simulated/spread-curve.ts'
import { useLive } from '../../model/use-run.ts'
import { type Comparison, msPerTick } from '../../session/comparison/comparison.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { summarizeRun } from '../../sim/trace/queries/summary.ts'
import { type Column, DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useShell } from '../shell.ts'
import type { RunNames } from './describe-change.ts'
import { areInSync } from './divergence.ts'
import { soleChange } from './protocol-change.ts'

interface Props {
  readonly run: RunHandle
  readonly otherRun: RunHandle
  readonly comparison: Comparison
  readonly names: RunNames
}

type RunMetric = keyof Messages['compare']['rows']

const TIMES: readonly RunMetric[] = ['firstDetection', 'detection']

/**
 * Shows both runs' metrics, their signed difference, and a button that repeats the comparison over many
 * seeds.
 */
export function MetricsTable({ run: handle, otherRun: otherHandle, comparison, names }: Props) {
  const shell = useShell()
  const run = useLive(handle)
  const otherRun = useLive(otherHandle)
  const { compare, format, time } = useMessages()
  const { roundMs } = runTimeBase(run)
  // Figures per round mislead when the rounds differ in length.
  const perSecond = roundMs !== runTimeBase(otherRun).roundMs
  const headings = perSecond ? { ...compare.rows, ...compare.rowsPerSecond } : compare.rows
  const here = runMetrics(run, perSecond)
  // Metrics taken at different times are not comparable.
  const there = areInSync(run, otherRun) ? runMetrics(otherRun, perSecond) : null
  const formatMetric = (name: RunMetric, value: number | null): string => {
    if (value === null) return '–'
    const isTime = TIMES.includes(name) || (perSecond && name === 'spread')
    if (!isTime) return format.number(roundToThreeDigits(value))
    return perSecond ? format.exactSeconds(value) : time.duration(value / roundMs, roundMs)
  }
  const formatDifference = (name: RunMetric, one: number | null, other: number | null): string => {
    if (one === null || other === null) return formatMetric(name, null)
    if (one === other) return compare.same
    return (other > one ? '+' : '−') + formatMetric(name, Math.abs(other - one))
  }
  const metricColumn = (name: RunMetric): Column<string> | null => {
    const one = here[name] ?? null
    const other = there?.[name] ?? null
    if (one === null && other === null) return null
    const cells = [formatMetric(name, one), formatMetric(name, other), formatDifference(name, one, other)]
    return [headings[name], (_, row) => cells[row]]
  }
  const columns = (Object.keys(headings) as RunMetric[]).map(metricColumn)
  return (
    <div className="compare-figures">
      <DataTable
        rows={[names.here, names.there, compare.difference]}
        columns={[['', (row) => row], ...columns]}
      />
      <p className="hint">
        {compare.marksHint} {compare.oneSeed}{' '}
        <button
          type="button"
          className="small"
          onClick={() => shell.open({ kind: 'experiment', change: singleChange(comparison, run) })}
        >
          {compare.measure}
        </button>
      </p>
    </div>
  )
}

/** Returns the one setting in which the runs differ; null if they differ in more, or only in the seed. */
function singleChange({ changes, without, also }: Comparison, run: Run): Variation | null {
  if (without.length > 0 || also.length > 0) return null
  const change = soleChange(changes, run.store.get().scenario, run.registry)
  return change && change.name !== 'seed' ? change : null
}

/** A single run does not justify more than three significant digits. */
function roundToThreeDigits(value: number): number {
  if (value >= 100) return Math.round(value)
  const unit = value >= 10 ? 10 : 100
  return Math.round(value * unit) / unit
}

/**
 * Returns the run's metrics up to the cursor; null for what has not happened. Detection times are in ms.
 * Traffic is per round and the spread in rounds or, with `perSecond`, per second and in ms.
 */
function runMetrics(run: Run, perSecond: boolean): Partial<Record<RunMetric, number | null>> {
  const { trace, frame, store, viewState } = run
  const { firstTicks, detectionTicks, ...counts } = summarizeRun(trace, frame.tick)
  const tickMs = msPerTick(store.get().scenario)
  const { followed } = viewState.get()
  const curve = followed && spreadCurve(trace, followed, frame.tick)
  const { roundMs } = runTimeBase(run)
  const rounds = curve && roundsToReach(curve, countUp(frame))
  const detects = detectsFailures(run.protocol)
  const rate = perSecond ? 1000 / roundMs : 1
  return {
    ...presenterFor(run.protocol).compared?.(frame),
    noticed: detects ? counts.noticed : null,
    falsePositives: detects ? counts.falsePositives : null,
    messages: counts.messages * rate,
    bytes: counts.bytes * rate,
    firstDetection: scale(firstTicks, tickMs),
    detection: scale(detectionTicks, tickMs),
    spread: perSecond ? scale(rounds, roundMs) : rounds,
  }
}

function scale(value: number | null, factor: number): number | null {
  return value === null ? null : value * factor
}
