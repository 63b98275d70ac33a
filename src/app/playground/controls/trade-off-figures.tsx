/** The detection time and the false positives, each with its value before the last change of a setting. */

import { describeCount, describeDetection, describeNote } from '../../../model/describe-trade-off.ts'
import {
  type Detection,
  falsePositivesAboutHealthy,
  overallTradeOffOf,
  tradeOffOf,
} from '../../../model/trade-off.ts'
import { useLive } from '../../../model/use-run.ts'
import type { Run, RunProps } from '../../../session/session.ts'
import type { FalsePositives } from '../../../sim/trace/queries/failure-record.ts'
import { useMessages } from '../../../ui/messages.ts'
import { StandingFigure } from '../../../views/panel/standing-figure.tsx'
import { baselineOf, describeBaseline } from './baseline.ts'
import './trade-off-figures.css'

interface Props extends RunProps {
  /** A lesson asks about the whole run and, if some nodes are slow, about the false positives on the others. */
  readonly isInLesson?: boolean
}

export function TradeOffFigures({ run: handle, isInLesson }: Props) {
  const run = useLive(handle)
  const t = useMessages()
  const { figures } = t.controls
  const now = isInLesson ? overallTradeOffOf(run) : tradeOffOf(run)
  if (now === null) return null
  const baseline = baselineOf(run)
  const change = baseline && describeBaseline(baseline.scenario, now.scenario, run.registry, t)
  const before = change ? baseline : null
  const { detection, falsePositives, coverage, showsStanding } = now
  const bounds = t.largeCluster.figures
  // The value from before a change counts all nodes, and must be compared with its like.
  const healthy = isInLesson && before === null ? falsePositivesAboutHealthy(run) : null
  const { givenUp = 0, suspected = 0, latest } = healthy ?? falsePositives ?? {}
  const describeBound = (count: number): string =>
    count === 0 ? bounds.noneSeen : `${bounds.atLeast} ${t.format.number(count)}`
  const describeTotal = coverage ? describeBound : t.format.number
  /** A value that may still have changed says when it was taken, once the run has moved on. */
  const describeBefore = (value: string, isFinal: boolean): string =>
    figures.before(
      before === null || isFinal || before.atMs === now.atMs
        ? value
        : figures.at(value, t.format.roughly(before.atMs)),
    )
  /** An unfinished detection is a count of nodes, which would not compare with a time. */
  const describeEarlier = (earlier: Detection): string => {
    if (detection?.ms && earlier.ms === null) return figures.notYet
    const value = describeDetection(earlier, t)
    return !detection?.ms && earlier.ms ? figures.allAfter(value) : value
  }
  return (
    <div
      className="trade-off"
      data-compared={before !== null || undefined}
      data-idle={(before === null && detection === null && givenUp + suspected === 0) || undefined}
    >
      {showsStanding && (
        <dl>
          <StandingFigure run={run} />
        </dl>
      )}
      {!showsStanding && detection && (
        <dl>
          <DetectionFigure run={run} detection={detection} />
          {before?.detection?.node === detection.node && (
            <dd>{describeBefore(describeEarlier(before.detection), before.detection.ms !== null)}</dd>
          )}
        </dl>
      )}
      <dl title={figures.falsePositivesTitle}>
        <dt>{healthy ? t.lessons.healthy.falsePositives : figures.falsePositives}</dt>
        <dd className="reading">
          {coverage && givenUp > 0 && <span>{bounds.atLeast} </span>}
          <span className={givenUp > 0 ? 'value wrong' : 'value'}>
            {coverage && givenUp === 0
              ? bounds.noneSeen
              : describeCount(falsePositives && givenUp, t, coverage !== null)}
          </span>
          {latest && (
            <button type="button" className="small" onClick={() => void showOne(run, latest)}>
              {figures.showOne}
            </button>
          )}
        </dd>
        {before?.falsePositives && (
          <dd>{describeBefore(describeTotal(before.falsePositives.givenUp), false)}</dd>
        )}
        {suspected > 0 && <dd>{figures.suspicions(describeTotal(suspected))}</dd>}
        {healthy && falsePositives && <dd>{t.lessons.healthy.ofAll(falsePositives.givenUp)}</dd>}
      </dl>
      {coverage && <p>{bounds.coverage(coverage.members, coverage.fromRound)}</p>}
      {change && <p>{change}</p>}
    </div>
  )
}

function DetectionFigure({ run, detection }: RunProps & { readonly detection: Detection }) {
  const t = useMessages()
  const { figures } = t.controls
  const { node, ms, last, isSampled } = detection
  const { detected } = isSampled ? t.largeCluster.figures : figures
  const value = describeDetection(detection, t)
  const note = describeNote(detection, t)
  return (
    <>
      <dt>{ms ? detected(node) : figures.detecting(node)}</dt>
      <dd className="value">
        {ms && last ? (
          <button
            type="button"
            title={figures.showLast}
            onClick={() => void run.player.revisit({ ...last, node })}
          >
            {value}
          </button>
        ) : (
          value
        )}
      </dd>
      {note && <dd>{note}</dd>}
    </>
  )
}

/** Goes back to a false positive. */
export function showOne(
  { player, viewState }: Run,
  mistake: NonNullable<FalsePositives['latest']>,
): Promise<void> {
  const arrival = player.revisit({ ...mistake, node: mistake.member })
  const { present, selected } = viewState.get()
  // A presenter's buttons act on the selected node, so select the one that made the mistake.
  if (present) {
    viewState.dispatch({ type: 'select', node: mistake.observer })
    viewState.dispatch({ type: 'highlight', member: mistake.member })
  } else if (selected !== mistake.observer && selected !== mistake.member)
    viewState.dispatch({ type: 'select', node: null })
  return arrival
}
