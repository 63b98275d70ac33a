/** The figures above one run's picture in a comparison: its detection time, false positives and traffic. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { overallTradeOffOf, type TradeOff } from '../trade-off.ts'
import { detectionFigure } from './detection.ts'
import { standingFigure, totalFigure } from './false-positives.ts'
import { describeCount, type Figure, NO_VALUE } from './figure.ts'

export function comparedFigures(run: Run, t: Messages): Figure[] {
  const tradeOff = overallTradeOffOf(run)
  if (tradeOff === null) return [trafficFigure(run, t)]
  const total = { ...totalFigure(run, tradeOff, t), label: t.compare.rows.falsePositives, button: null }
  return [topicFigure(run, tradeOff, t), total, trafficFigure(run, t)]
}

function topicFigure(run: Run, { detection, showsStanding }: TradeOff, t: Messages): Figure {
  if (showsStanding) return standingFigure(run, t)
  if (detection === null) return { label: t.compare.detectionTime, value: NO_VALUE }
  const figure = detectionFigure(run, detection, t)
  return detection.ms ? { ...figure, label: t.compare.timeToDetect(detection.node), link: null } : figure
}

/** A mean over the whole run would go on showing the join. */
const TRAFFIC_ROUNDS = 4

/** What the whole cluster has sent per second in the latest complete rounds. */
function trafficFigure(run: Run, t: Messages): Figure {
  const { ticksPerRound, roundMs } = runTimeBase(run)
  const rounds = roundStatsBefore(run.trace, Math.floor(run.frame.tick / ticksPerRound)).slice(
    -TRAFFIC_ROUNDS,
  )
  const heading = { label: t.compare.traffic, title: t.compare.trafficTitle(TRAFFIC_ROUNDS) }
  if (rounds.length === 0) return { ...heading, value: NO_VALUE }
  const rateOf = (key: 'messages' | 'bytes'): string => {
    const total = rounds.reduce((sum, round) => sum + round[key], 0)
    const rate = (1000 * total) / (rounds.length * roundMs)
    return describeCount(rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate), t)
  }
  return { ...heading, value: rateOf('messages'), suffix: t.compare.bytesPerSecond(rateOf('bytes')) }
}
