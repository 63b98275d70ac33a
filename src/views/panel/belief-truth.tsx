import './belief-truth.css'
import { detectsFailures } from '../../core/protocol.ts'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import type { Frame } from '../../trace/frame.ts'
import { type Condition, informedIn, lastUnknownPair, metricsOf } from '../../trace/questions/metrics.ts'
import { believedSidesOf, sideSizes } from '../../trace/questions/sides.ts'
import { Icon, type IconName } from '../../ui/icon.tsx'
import { lazy } from '../../ui/later.tsx'
import { useMessages } from '../../ui/words.ts'
import { clockSkewMs, slowdownOf } from '../node-state.ts'
import { actualSides } from '../sides.ts'
import { hasMeaningfulAge } from '../stamp.ts'
import { useRefresh } from '../use-refresh.ts'
import { DetectionList } from './notice-list.tsx'
import { OldestLiveStamp } from './oldest-trusted.tsx'

const LastAcked = lazy(async () => (await import('./last-acked.tsx')).LastAcked)

interface Props {
  readonly run: Run
}

const ICONS: Readonly<Record<Condition, IconName>> = {
  converged: 'check',
  waiting: 'pause',
  split: 'columns',
  healing: 'alarm',
  overlooked: 'eye',
  meeting: 'more',
}

/** Shows convergence, undetected failures and false positives for the whole cluster. */
export function ClusterSummary({ run }: Props) {
  useRefresh(run)
  const { format, views } = useMessages()
  const { truth } = views
  const { frame, protocol } = run
  const sides = actualSides(run)
  const isCut = sideSizes(sides).length > 1
  const metrics = metricsOf(frame, isCut ? sides : null)
  const detects = detectsFailures(protocol)
  const condition = detects ? metrics.condition : null
  const nodes = [...frame.up.keys()].filter((node) => frame.up[node] === 1)
  const slow = nodes.filter((node) => slowdownOf(run, node) > 1).length
  const wrongClocks = nodes.filter((node) => clockSkewMs(run, node) !== 0).length
  return (
    <section className="belief-truth">
      <h2>{truth.heading}</h2>
      <p className={`condition ${condition ?? ''}`}>
        {condition !== null && (
          <strong>
            <Icon name={ICONS[condition]} /> {truth.conditions[condition]}
          </strong>
        )}{' '}
        <span>
          {metrics.condition !== null && !detects
            ? truth.heard(informedIn(frame), metrics.up)
            : describeCondition(condition, frame, isCut ? sides : believedSidesOf(frame), isCut, truth)}
        </span>
      </p>
      <dl>
        <div>
          <dt>{truth.up(metrics.frozen, slow, wrongClocks)}</dt>
          <dd>{truth.upOf(metrics.up, frame.nodes)}</dd>
        </div>
        <div>
          <dt>{truth.right}</dt>
          <dd>{truth.rightOf(metrics.right, metrics.pairs)}</dd>
        </div>
        {detects && (
          <>
            <div className={metrics.unnoticed > 0 ? 'alarm' : 'calm'}>
              <dt>{truth.unnoticed}</dt>
              <dd>{format.number(metrics.unnoticed)}</dd>
            </div>
            <div className={metrics.falseAlarms > 0 ? 'warn' : 'calm'}>
              <dt>{truth.falseAlarms}</dt>
              <dd>{format.number(metrics.falseAlarms)}</dd>
            </div>
          </>
        )}
        {isCut && metrics.acrossCut > 0 && (
          <div>
            <dt>{truth.acrossCut}</dt>
            <dd>{format.number(metrics.acrossCut)}</dd>
          </div>
        )}
        {hasMeaningfulAge(protocol) && <OldestLiveStamp run={run} />}
        {protocol.stamp === 'incarnation' && <LastAcked run={run} />}
      </dl>
      {detects && <DetectionList metrics={metrics} frame={frame} />}
    </section>
  )
}

function describeCondition(
  condition: Condition | null,
  frame: Frame,
  sides: Int32Array,
  isCut: boolean,
  truth: Messages['views']['truth'],
): string {
  if (condition === null) return truth.nobody
  if (condition === 'split') return (isCut ? truth.cut : truth.split)(sideSizes(sides))
  const unmet = condition === 'meeting' ? lastUnknownPair(frame) : null
  return unmet ? truth.unmet(...unmet) : truth[condition]
}
