/** The table of the metrics of both runs in a comparison. */
import type { Run } from '../../session/session.ts'
import { type Comparison, msPerTick } from '../../session/twin/comparison.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { summarizeRun } from '../../sim/trace/queries/summary.ts'
import { useMessages } from '../../ui/messages.ts'
import { runTimeBase } from '../actual-state.ts'
import { experimentRequest } from '../experiment-request.ts'
import { roundsToReach, spreadCurve } from '../spread/curve.ts'
import { useRefresh } from '../use-refresh.ts'
import { areInSync } from './divergence.ts'
import '../../ui/table.css'

interface Props {
  readonly run: Run
  readonly twin: Run
  readonly comparison: Comparison
}

const METRICS = [
  'noticed',
  'noticingFirst',
  'noticing',
  'declaring',
  'doubts',
  'messages',
  'bytes',
  'spread',
] as const
const TIMES: readonly RunMetric[] = ['noticingFirst', 'noticing', 'declaring']

const NOT_YET = Object.fromEntries(METRICS.map((name) => [name, null])) as Readonly<Record<RunMetric, null>>

/**
 * Shows both runs' metrics, their signed difference, and a button that repeats the comparison over many
 * seeds.
 */
export function MetricsTable({ run, twin, comparison }: Props) {
  useRefresh(run)
  useRefresh(twin)
  const { compare, format, time } = useMessages()
  const [roundMs, twinRoundMs] = [runTimeBase(run).roundMs, runTimeBase(twin).roundMs]
  // Figures per round mislead when the rounds differ in length.
  const perSecond = roundMs !== twinRoundMs
  const headings = perSecond ? { ...compare.rows, ...compare.rowsPerSecond } : compare.rows
  const here = runMetrics(run, perSecond)
  // Metrics taken at different times are not comparable.
  const there = areInSync(run, twin) ? runMetrics(twin, perSecond) : NOT_YET
  // Hide metrics that neither run has.
  const figures = METRICS.filter((name) => here[name] !== null || there[name] !== null)
  const formatMetric = (name: RunMetric, value: number | null): string => {
    if (value === null) return '–'
    const isTime = TIMES.includes(name) || (perSecond && name === 'spread')
    if (!isTime) return format.number(roundToThreeDigits(value))
    return perSecond ? format.exactSeconds(value) : time.duration(value / roundMs, roundMs)
  }
  const formatDifference = (name: RunMetric): string => {
    const [one, other] = [here[name], there[name]]
    if (one === null || other === null) return '–'
    if (one === other) return compare.same
    return `${other > one ? '+' : '−'}${formatMetric(name, Math.abs(other - one))}`
  }
  const { changes, without, also } = comparison
  const [change = null, ...others] = changes
  const isSingleChange = others.length + without.length + also.length === 0 && change?.name !== 'seed'
  return (
    <div className="compare-figures">
      <table className="twin">
        <thead>
          <tr>
            <td />
            {figures.map((name) => (
              <th key={name} scope="col">
                {headings[name]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[
            { heading: compare.here, say: (name: RunMetric) => formatMetric(name, here[name]) },
            { heading: compare.there, say: (name: RunMetric) => formatMetric(name, there[name]) },
            { heading: compare.difference, say: formatDifference },
          ].map(({ heading, say }) => (
            <tr key={heading}>
              <th scope="row">{heading}</th>
              {figures.map((name) => (
                <td key={name}>{say(name)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="hint">
        {compare.lit} {compare.oneSeed}{' '}
        <button
          type="button"
          className="small"
          onClick={() => experimentRequest.set({ request: { change: isSingleChange ? change : null } })}
        >
          {compare.measure}
        </button>
      </p>
    </div>
  )
}

/** A single run does not justify more than three significant digits. */
function roundToThreeDigits(value: number): number {
  const unit = value >= 100 ? 1 : value >= 10 ? 10 : 100
  return Math.round(value * unit) / unit
}

type RunMetric = (typeof METRICS)[number]

/**
 * Returns the run's metrics up to the cursor; null for what has not happened. Detection times are in ms.
 * Traffic is per round and the spread in rounds or, with `perSecond`, per second and in ms.
 */
function runMetrics(run: Run, perSecond: boolean): Readonly<Record<RunMetric, number | null>> {
  const { trace, frame, store, viewState } = run
  const { firstTicks, noticingTicks, declaringTicks, ...counts } = summarizeRun(trace, frame.tick)
  const toMs = (ticks: number | null): number | null => ticks && ticks * msPerTick(store.get().scenario)
  const { followed } = viewState.get()
  const curve = followed && spreadCurve(trace, followed, frame.tick)
  const { roundMs } = runTimeBase(run)
  const rounds = curve && roundsToReach(curve, countUp(frame))
  const rate = perSecond ? 1000 / roundMs : 1
  return {
    ...counts,
    messages: counts.messages * rate,
    bytes: counts.bytes * rate,
    noticingFirst: toMs(firstTicks),
    noticing: toMs(noticingTicks),
    declaring: toMs(declaringTicks),
    spread: rounds && rounds * (perSecond ? roundMs : 1),
  }
}
