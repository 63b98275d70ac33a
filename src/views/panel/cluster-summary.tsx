/** The side panel's cluster summary: how well the nodes' beliefs match the actual state. */

import type { Messages } from '../../locales/index.ts'
import { useCapabilities } from '../../model/capabilities.ts'
import { countsFailures, tableFigures, traceFigures } from '../../model/figures/status.ts'
import { presenterFor } from '../../model/presenters/registry.ts'
import type { TablePresenter } from '../../model/presenters/tables/presenter.ts'
import { readCluster } from '../../model/read.ts'
import { actualSides } from '../../model/simulated/sides.ts'
import { isStorm } from '../../model/storm.ts'
import { useLive } from '../../model/use-run.ts'
import type { LiveProps, Run, RunProps } from '../../session/session.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { LEFT } from '../../sim/core/records/event.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { countGivenUp, type DetectionCounts, isDetectedByAll } from '../../sim/trace/queries/detection.ts'
import {
  type Condition,
  informedIn,
  lastUnknownPair,
  type Metrics,
  metricsOf,
} from '../../sim/trace/queries/metrics.ts'
import { sideSizes } from '../../sim/trace/queries/sides.ts'
import { falsePositivesAt, outOfDateAt } from '../../sim/trace/queries/verdicts.ts'
import { Icon, type IconName } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { DetectorProperties } from './detector-properties.tsx'
import { FigureList } from './figure-list.tsx'
import { SampleSummary } from './sample-summary.tsx'
import './cluster-summary.css'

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
  const t = useMessages()
  const { Summary, table } = presenterFor(run.protocol)
  if (Summary) return <Summary run={run} />
  if (table) return <TableSummary run={run} table={table({ run, frame: run.frame, t })} />
  return hasTrace ? <TraceSummary run={run} /> : <SampleSummary run={run} />
}

function TableSummary({ run, table }: LiveProps & { readonly table: TablePresenter }) {
  const t = useMessages()
  return (
    <section className="belief-truth">
      <p className="condition">
        <span>{table.about}</span>
      </p>
      <dl>
        <FigureList figures={tableFigures(run.frame, table, t)} />
      </dl>
    </section>
  )
}

/** Shows how far the whole cluster has converged. */
function TraceSummary({ run }: LiveProps) {
  const t = useMessages()
  const truth = t.clusterStatus
  const { frame, protocol } = run
  const metrics = metricsOf(frame, sideSizes(actualSides(run)).length > 1, outOfDateAt(run.trace, frame.tick))
  const detects = detectsFailures(protocol)
  const condition = detects ? metrics.condition : null
  const hasDiedOut = !detects && readCluster(run, t)?.spread?.hasDiedOut()
  return (
    <section className="belief-truth">
      <p className={`condition ${condition ?? ''}`}>
        {condition !== null && !isStorm(run) && (
          <strong>
            <Icon name={ICONS[condition]} /> {truth.conditions[condition]}
          </strong>
        )}
        {hasDiedOut && <strong>{truth.diedOut}</strong>}{' '}
        <span>
          {metrics.condition !== null && !detects
            ? truth.heard(informedIn(frame), metrics.up)
            : describeCondition(metrics, run, t)}
        </span>
      </p>
      <dl>
        <FigureList figures={traceFigures(run, metrics, t)} />
      </dl>
      {countsFailures(run) && <DetectionList metrics={metrics} frame={frame} />}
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
