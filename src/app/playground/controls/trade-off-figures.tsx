/** The detection time and the false positives, each with its value before the last change of a setting. */

import type { ReactNode } from 'react'
import { noteOnDetection } from '../../../model/figures/detection.ts'
import { compact } from '../../../model/figures/figure.ts'
import { panelFigures } from '../../../model/figures/panel.ts'
import { falsePositivesAboutHealthy, overallTradeOffOf, tradeOffOf } from '../../../model/trade-off.ts'
import { useLive } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { useMessages } from '../../../ui/messages.ts'
import { FigureList } from '../../../views/panel/figure-list.tsx'
import { usePage } from '../../page.ts'
import { baselineOf, describeBaseline } from './baseline.ts'
import './trade-off-figures.css'

interface Props extends RunProps {
  /** A lesson asks about the whole run and, if some nodes are slow, about the false positives on the others. */
  readonly isInLesson?: boolean
  /** It stands between the figures and the sentences that explain them. */
  readonly chart?: ReactNode
}

export function TradeOffFigures({ run: handle, isInLesson, chart }: Props) {
  const page = usePage()
  const run = useLive(handle)
  const t = useMessages()
  const now = isInLesson ? overallTradeOffOf(run) : tradeOffOf(run)
  if (now === null) return null
  const baseline = baselineOf(page)
  const change = baseline && describeBaseline(baseline.scenario, now.scenario, run.registry, t)
  const before = change ? baseline : null
  const { detection, falsePositives, coverage } = now
  // The value from before a change counts all nodes, and must be compared with its like.
  const healthy = isInLesson && before === null ? falsePositivesAboutHealthy(run) : null
  const { givenUp = 0, suspected = 0 } = healthy ?? falsePositives ?? {}
  // Above a chart, the first figure does not come and go.
  const showsStanding = now.showsStanding || (detection === null && Boolean(chart))
  const namesScope = !isInLesson && coverage === null && topicOf(run).kind !== 'network'
  const figures = panelFigures(run, { now: { ...now, showsStanding }, before, healthy, namesScope }, t)
  const note = detection && !showsStanding && noteOnDetection(detection, t)
  const notes = compact([
    note && t.controls.figures.note(detection.node, note),
    coverage && t.largeCluster.figures.coverage(coverage.members, coverage.fromRound),
    change,
  ])
  const isIdle = before === null && detection === null && givenUp + suspected === 0
  return (
    <>
      <div className="trade-off" data-hold={isInLesson} data-idle={isIdle || undefined}>
        <FigureList as="dl" figures={figures} />
      </div>
      {chart}
      {notes.length > 0 && <p className="figure-notes">{notes.join(' ')}</p>}
    </>
  )
}
