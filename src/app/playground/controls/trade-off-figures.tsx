/** The detection time and the false positives, each with its value before the last change of a setting. */

import { panelFigures } from '../../../model/figures/panel.ts'
import { falsePositivesAboutHealthy, overallTradeOffOf, tradeOffOf } from '../../../model/trade-off.ts'
import { useLive } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { useMessages } from '../../../ui/messages.ts'
import { FollowPanel } from '../../../views/follow/follow-panel.tsx'
import { FigureList } from '../../../views/panel/figure-list.tsx'
import { usePage } from '../../page.ts'
import { baselineOf, describeBaseline } from './baseline.ts'
import './trade-off-figures.css'

/** One topic at a time: the followed update's progress, or else the detection time and the false positives. */
export function Figures({ run: handle }: RunProps) {
  const run = useLive(handle)
  return topicOf(run).kind === 'update' ? <FollowPanel run={run} /> : <TradeOffFigures run={run} />
}

interface Props extends RunProps {
  /** A lesson asks about the whole run and, if some nodes are slow, about the false positives on the others. */
  readonly isInLesson?: boolean
}

export function TradeOffFigures({ run: handle, isInLesson }: Props) {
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
  return (
    <div
      className="trade-off"
      data-compared={before !== null || undefined}
      data-idle={(before === null && detection === null && givenUp + suspected === 0) || undefined}
    >
      <FigureList as="dl" figures={panelFigures(run, { now, before, healthy }, t)} />
      {coverage && <p>{t.largeCluster.figures.coverage(coverage.members, coverage.fromRound)}</p>}
      {change && <p>{change}</p>}
    </div>
  )
}
