/** The figures of the side panel's cluster summary. Counts of zero are left out. */
import type { Messages } from '../../locales/index.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { Run } from '../../session/session.ts'
import { selectPair } from '../../session/view-state.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { countUp, type Frame } from '../../sim/trace/frame.ts'
import { countJoined, type DetectionCounts } from '../../sim/trace/queries/detection.ts'
import { type Metrics, oldestTrusted } from '../../sim/trace/queries/metrics.ts'
import { presenterFor } from '../presenters/registry.ts'
import { hasMeaningfulAge, isTimestamp, stampAges } from '../presenters/stamps.ts'
import type { TablePresenter } from '../presenters/tables/presenter.ts'
import { clockSkewMs, inboundDelayMs, slowdownOf } from '../simulated/actual-state.ts'
import { tradeOffOf } from '../trade-off.ts'
import { describeTotal } from './false-positives.ts'
import { compact, type Figure } from './figure.ts'

/** An embedded page has no large figures, so its summary counts undetected failures and false positives. */
export function countsFailures({ viewState, protocol }: Run): boolean {
  return isEmbedded(viewState.get()) && detectsFailures(protocol)
}

export function traceFigures(run: Run, metrics: Metrics, t: Messages): Figure[] {
  const { format, clusterStatus: truth } = t
  const { frame, protocol } = run
  const nodes = [...frame.up.keys()].filter((node) => frame.up[node] === 1)
  const slow = nodes.filter((node) => slowdownOf(run, node) > 1 || inboundDelayMs(run, node) > 0).length
  const wrongClocks = nodes.filter((node) => clockSkewMs(run, node) !== 0).length
  const failures = (label: string, count: number) =>
    countsFailures(run) && count > 0 && { label, value: format.number(count), isWrong: true }
  return compact([
    upFigure(frame, countJoined(frame), t, slow, wrongClocks),
    detectsFailures(protocol) && { label: truth.right, value: truth.rightOf(metrics.right, metrics.pairs) },
    failures(truth.unnoticed, metrics.unnoticed),
    failures(truth.falseAlarms, metrics.falseAlarms),
    suspicionsFigure(run, t),
    hasMeaningfulAge(protocol) && oldestLiveStamp(run, t),
    presenterFor(protocol).figure?.(run, t),
  ])
}

export function sampleFigures(run: Run, counts: DetectionCounts, t: Messages): Figure[] {
  const { frame } = run
  const { node, suspicious, declaredDead } = counts
  return compact([
    upFigure(frame, countJoined(frame), t),
    suspicious > 0 && { label: t.largeCluster.suspecting(node), value: t.format.number(suspicious) },
    declaredDead > 0 && { label: t.largeCluster.givenUp(node), value: t.format.number(declaredDead) },
    suspicionsFigure(run, t),
  ])
}

export function tableFigures(frame: Frame, table: TablePresenter, t: Messages): Figure[] {
  // No node has started before the first tick.
  const own = frame.tick > 0 ? table.figures() : []
  return [upFigure(frame, frame.nodes, t), ...own.map(([label, value]) => ({ label, value }))]
}

function upFigure(frame: Frame, total: number, t: Messages, slow = 0, wrongClocks = 0): Figure {
  const { up, upOf } = t.clusterStatus
  const paused = frame.frozen.filter(Boolean).length
  return { label: up(paused, slow, wrongClocks), value: upOf(countUp(frame), total) }
}

function suspicionsFigure(run: Run, t: Messages): Figure | null {
  const now = tradeOffOf(run)
  const count = now?.falsePositives?.suspected
  return count ? { label: t.race.rows.suspicions, value: describeTotal(count, now, t) } : null
}

/** The oldest stamp on which any node still believes a member live, that is, how far beliefs lag behind. */
function oldestLiveStamp(run: Run, { clusterStatus: truth, format }: Messages): Figure | null {
  const oldest = oldestTrusted(run.frame, stampAges(run))
  if (oldest === null) return null
  const { age, observer, subject } = oldest
  const onClick = () => selectPair(run.viewState, { observer, subject })
  return {
    label: truth.oldest[isTimestamp(run.protocol) ? 'timestamp' : 'heartbeat'],
    value: format.seconds(age),
    button: { label: truth.oldestOf(observer, subject), onClick },
    layout: 'oldest',
  }
}
