/** The figures above one run's picture, where a comparison has no panel: its progress, false positives and traffic. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { describeProgress } from '../race/answer.ts'
import type { Race } from '../race/race.ts'
import { overallTradeOffOf, type TradeOff } from '../trade-off.ts'
import { clusterTrafficOf, TRAFFIC_ROUNDS } from '../traffic.ts'
import { detectionFigure } from './detection.ts'
import { standingFigure, totalFigure } from './false-positives.ts'
import { compact, describeCount, type Figure, NO_VALUE } from './figure.ts'

/** `race` is null while the comparison run is starting. */
export function comparedFigures(run: Run, race: Race | null, side: 0 | 1, t: Messages): Figure[] {
  const tradeOff = overallTradeOffOf(run)
  const subject = race?.subject
  const progress = race &&
    subject &&
    subject.goal !== 'detect' && {
      label: t.race.rows[subject.goal](subject.node),
      value: describeProgress(race, t)[side],
    }
  return compact([
    progress || (tradeOff && topicFigure(run, tradeOff, t)),
    tradeOff && { ...totalFigure(run, tradeOff, t), label: t.race.rows.falsePositives, button: null },
    trafficFigure(run, t),
  ])
}

function topicFigure(run: Run, { detection, showsStanding }: TradeOff, t: Messages): Figure {
  if (showsStanding) return standingFigure(run, t)
  if (detection === null) return { label: t.compare.detectionTime, value: NO_VALUE }
  const figure = detectionFigure(run, detection, t)
  return detection.ms ? { ...figure, label: t.compare.timeToDetect(detection.node), link: null } : figure
}

function trafficFigure(run: Run, t: Messages): Figure {
  const traffic = clusterTrafficOf(run)
  return {
    label: t.compare.traffic,
    title: t.compare.trafficTitle(TRAFFIC_ROUNDS),
    value: describeCount(traffic?.messagesPerSecond ?? null, t),
    suffix: traffic && t.compare.bytesPerSecond(describeCount(traffic.bytesPerSecond, t)),
  }
}
