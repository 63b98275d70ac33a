/** The detection time and the false positives, each with its value before the last change of a setting. */

import { Fragment, type ReactNode } from 'react'
import { noteOnDetection } from '../../../model/figures/detection.ts'
import { compact } from '../../../model/figures/figure.ts'
import { lessonFigures, panelFigures } from '../../../model/figures/panel.ts'
import { falsePositivesAboutHealthy, overallTradeOffOf, tradeOffOf } from '../../../model/trade-off.ts'
import { useLive } from '../../../model/use-run.ts'
import type { Run, RunProps } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { detectionCountsOf } from '../../../sim/trace/queries/detection.ts'
import { useMessages } from '../../../ui/messages.ts'
import { FigureList } from '../../../views/panel/figure-list.tsx'
import { usePage } from '../../page.ts'
import { baselineOf, describeBaseline } from './baseline.ts'
import './trade-off-figures.css'

interface Props extends RunProps {
  /** A lesson asks about the whole run and, if some nodes are slow, about the false positives on the others. */
  readonly isInLesson?: boolean
  /** Whatever varies in height comes after it. */
  readonly chart?: ReactNode
  /** Whether the chart precedes the large figure, because it continues the sentences above it. */
  readonly isChartFirst?: boolean
}

export function TradeOffFigures({ run: handle, isInLesson, chart, isChartFirst }: Props) {
  const page = usePage()
  const run = useLive(handle)
  const t = useMessages()
  const now = isInLesson ? overallTradeOffOf(run) : tradeOffOf(run)
  if (now === null) return null
  const baseline = baselineOf(page)
  const change = baseline && describeBaseline(baseline.scenario, now.scenario, run.registry, t)
  const before = change ? baseline : null
  const { detection, falsePositives, coverage, showsStanding } = now
  // The value from before a change counts all nodes, and must be compared with its like.
  const healthy = isInLesson && before === null ? falsePositivesAboutHealthy(run) : null
  const { givenUp = 0, suspected = 0 } = healthy ?? falsePositives ?? {}
  const figures = isInLesson
    ? lessonFigures(run, { now, before, healthy }, t)
    : panelFigures(run, { now, before }, t)
  const [large, small] = isInLesson ? [figures, []] : [figures.slice(0, 1), figures.slice(1)]
  const isOnlySuspected =
    !isInLesson && figures.length === 1 && givenUp === 0 && (suspected > 0 || isSuspectedInPause(run))
  const note = detection && !showsStanding && noteOnDetection(detection, t)
  const notes = compact([
    note && t.controls.figures.note(detection.node, note),
    coverage && t.largeCluster.figures.coverage(coverage.members, coverage.fromRound),
    change,
  ])
  const isIdle = before === null && detection === null && givenUp + suspected === 0
  // The keys keep the chart mounted, and its handle focused, when the order changes.
  const chartPart = <Fragment key="chart">{chart}</Fragment>
  const figurePart = (
    <Fragment key="figure">
      <div className="trade-off" data-hold={isInLesson} data-idle={isIdle || undefined}>
        <FigureList as="dl" figures={large} />
      </div>
      {isOnlySuspected && <p className="figure-notes">{t.controls.figures.notAVerdict}</p>}
    </Fragment>
  )
  return (
    <>
      {isChartFirst ? [chartPart, figurePart] : [figurePart, chartPart]}
      {small.length > 0 && (
        <div className="small-figure">
          <FigureList as="dl" figures={small} />
        </div>
      )}
      {notes.length > 0 && <p className="figure-notes">{notes.join(' ')}</p>}
    </>
  )
}

/** The run's count of suspicions leaves out those about a paused member. */
function isSuspectedInPause(run: Run): boolean {
  if (run.samples) return false
  const { truth, suspicious } = detectionCountsOf(run.frame, topicOf(run).member)
  return truth === 'frozen' && suspicious > 0
}
