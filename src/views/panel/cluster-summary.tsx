/** The side panel's cluster summary: how well the nodes' beliefs match the actual state. */

import type { Messages } from '../../locales/index.ts'
import { useCapabilities } from '../../model/capabilities.ts'
import { Figure, OldestFigure } from '../../model/presenters/figure.tsx'
import { presenterFor } from '../../model/presenters/registry.ts'
import { hasMeaningfulAge, isTimestamp, stampAges } from '../../model/presenters/stamps.ts'
import { clockSkewMs, inboundDelayMs, slowdownOf } from '../../model/simulated/actual-state.ts'
import { actualSides } from '../../model/simulated/sides.ts'
import { isStorm } from '../../model/storm.ts'
import { useLive, useViewState } from '../../model/use-run.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { LiveProps, Run, RunProps } from '../../session/session.ts'
import { selectPair } from '../../session/view-state.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { LEFT } from '../../sim/core/records/event.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import {
  countGivenUp,
  countJoined,
  type DetectionCounts,
  isDetectedByAll,
} from '../../sim/trace/queries/detection.ts'
import {
  type Condition,
  informedIn,
  lastUnknownPair,
  type Metrics,
  metricsOf,
  oldestTrusted,
} from '../../sim/trace/queries/metrics.ts'
import { sideSizes } from '../../sim/trace/queries/sides.ts'
import { falsePositivesAt, outOfDateAt } from '../../sim/trace/queries/verdicts.ts'
import { Icon, type IconName } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { DetectorProperties } from './detector-properties.tsx'
import { SampleSummary } from './sample-summary.tsx'

const ICONS: Readonly<Record<Condition, IconName>> = {
  converged: 'check',
  waiting: 'pause',
  split: 'columns',
  healing: 'alarm',
  overlooked: 'eye',
  outOfDate: 'clock',
  suspecting: 'eye',
  leaving: 'more',
  meeting: 'more',
}

export function ClusterSummary({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { hasTrace } = useCapabilities(run)
  const { Summary } = presenterFor(run.protocol)
  if (Summary) return <Summary run={run} />
  return hasTrace ? <TraceSummary run={run} /> : <SampleSummary run={run} />
}

/** Shows how far the whole cluster has converged. */
function TraceSummary({ run }: LiveProps) {
  const t = useMessages()
  const { format, clusterStatus: truth } = t
  const { frame, protocol } = run
  const metrics = metricsOf(frame, sideSizes(actualSides(run)).length > 1, outOfDateAt(run.trace, frame.tick))
  const { SummaryRow } = presenterFor(protocol)
  const detects = detectsFailures(protocol)
  // An embedded page has no large figures, so it counts undetected failures and false positives here.
  const hasCounts = useViewState(run, isEmbedded) && detects
  const condition = detects ? metrics.condition : null
  const nodes = [...frame.up.keys()].filter((node) => frame.up[node] === 1)
  const slow = nodes.filter((node) => slowdownOf(run, node) > 1 || inboundDelayMs(run, node) > 0).length
  const wrongClocks = nodes.filter((node) => clockSkewMs(run, node) !== 0).length
  const count = (label: string, amount: number) => (
    <Figure label={label} tone={amount > 0 ? 'alarm' : 'calm'} value={format.number(amount)} />
  )
  return (
    <section className="belief-truth">
      <p className={`condition ${condition ?? ''}`}>
        {condition !== null && !isStorm(run) && (
          <strong>
            <Icon name={ICONS[condition]} /> {truth.conditions[condition]}
          </strong>
        )}{' '}
        <span>
          {metrics.condition !== null && !detects
            ? truth.heard(informedIn(frame), metrics.up)
            : describeCondition(metrics, run, t)}
        </span>
      </p>
      <dl>
        <Figure
          label={truth.up(metrics.frozen, slow, wrongClocks)}
          value={truth.upOf(metrics.up, countJoined(frame))}
        />
        {detects && <Figure label={truth.right} value={truth.rightOf(metrics.right, metrics.pairs)} />}
        {hasCounts && count(truth.unnoticed, metrics.unnoticed)}
        {hasCounts && count(truth.falseAlarms, metrics.falseAlarms)}
        {hasMeaningfulAge(protocol) && <OldestLiveStamp run={run} />}
        {SummaryRow && <SummaryRow run={run} />}
      </dl>
      {hasCounts && <DetectionList metrics={metrics} frame={frame} />}
      {condition !== null && frame.tick > 0 && <DetectorProperties run={run} />}
    </section>
  )
}

function describeCondition(
  { condition, returned }: Metrics,
  run: Run,
  { clusterStatus: truth, views }: Messages,
): string {
  const { frame, trace } = run
  if (condition === null) return views.nobody
  if (condition === 'split') return truth.cut(sideSizes(actualSides(run)))
  if (condition === 'outOfDate') return truth.outOfDate(returned)
  if (condition === 'converged' && falsePositivesAt(trace, frame.tick)?.first) return truth.recovered
  const unmet = condition === 'meeting' ? lastUnknownPair(frame) : null
  return unmet ? truth.unmet(...unmet) : truth[condition]
}

/** Taking a paused node for dead is a false positive, however many observers agree. */
function iconOf(counts: DetectionCounts): 'alarm' | 'check' | 'cross' {
  if (counts.truth === 'frozen' && countGivenUp(counts) > 0) return 'alarm'
  return isDetectedByAll(counts) ? 'check' : 'cross'
}

/** A graceful leave is not a failure. */
function hasLeft({ node, truth }: DetectionCounts, { reason }: Frame): boolean {
  return truth === 'down' && reason[node] === LEFT
}

/** Further lines are only counted. */
const MAX_DETECTION_LINES = 4

/**
 * Lists the down or frozen nodes with how many observers have detected them, then the running nodes that are
 * suspected.
 */
function DetectionList({ metrics, frame }: { readonly metrics: Metrics; readonly frame: Frame }) {
  const truth = useMessages().clusterStatus
  const { silent, condition } = metrics
  // In a partition, every node would get a line.
  const alarms = condition === 'split' ? [] : metrics.alarms
  const lines = [
    ...silent.map((notice) => ({
      key: `silent ${notice.node}`,
      icon: iconOf(notice),
      text: truth.noticed(hasLeft(notice, frame) ? { ...notice, truth: 'left' } : notice),
    })),
    ...alarms.map(({ node, detected }) => ({
      key: `alarm ${node}`,
      icon: 'alarm' as const,
      text: truth.alarm(node, detected),
    })),
  ]
  if (lines.length === 0) return null
  return (
    <ul className="notices">
      {lines.slice(0, MAX_DETECTION_LINES).map(({ key, icon, text }) => (
        <li key={key} className={icon}>
          <Icon name={icon} />{' '}
          <span>
            <Names>{text}</Names>
          </span>
        </li>
      ))}
      {lines.length > MAX_DETECTION_LINES && <li>{truth.more(lines.length - MAX_DETECTION_LINES)}</li>}
    </ul>
  )
}

/**
 * Shows the oldest stamp on which any node still believes a member live, that is, how far beliefs lag behind.
 */
function OldestLiveStamp({ run }: LiveProps) {
  const truth = useMessages().clusterStatus
  const found = oldestTrusted(run.frame, stampAges(run))
  const oldest = found && {
    ms: found.age,
    name: truth.oldestOf(found.observer, found.subject),
    select: () => selectPair(run.viewState, { observer: found.observer, subject: found.subject }),
  }
  return (
    <OldestFigure
      label={truth.oldest[isTimestamp(run.protocol) ? 'timestamp' : 'heartbeat']}
      oldest={oldest}
    />
  )
}
