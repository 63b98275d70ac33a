/** The results above one run's picture: its detection time, false positives and traffic. */
import { describeCount, describeDetection, noteOn } from '../../model/describe-trade-off.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { overallTradeOffOf } from '../../model/trade-off.ts'
import { useLive } from '../../model/use-run.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { useMessages } from '../../ui/messages.ts'
import { StandingFigure } from '../panel/standing-figure.tsx'

export function RunFigures({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const { figures } = t.controls
  const tradeOff = overallTradeOffOf(run)
  const { detection = null, falsePositives, showsStanding } = tradeOff ?? {}
  const { givenUp = null, suspected = 0 } = falsePositives ?? {}
  const detectionLabel = detection?.ms ? t.compare.timeToDetect : figures.detecting
  const note = !showsStanding && detection && noteOn(detection)
  const notes = [note && figures.notes[note], suspected > 0 && figures.suspicions(t.format.number(suspected))]
  const traffic = trafficOf(run)
  return (
    <div className="run-figures">
      <dl>
        {tradeOff && (
          <>
            <div>
              {showsStanding ? (
                <StandingFigure run={run} />
              ) : (
                <>
                  <dt>{detection ? detectionLabel(detection.node) : t.compare.detectionTime}</dt>
                  <dd>{describeDetection(detection, t)}</dd>
                </>
              )}
            </div>
            <div title={figures.falsePositivesTitle}>
              <dt>{t.compare.rows.falsePositives}</dt>
              <dd className={givenUp ? 'wrong' : undefined}>{describeCount(givenUp, t)}</dd>
            </div>
          </>
        )}
        <div title={t.compare.trafficTitle(TRAFFIC_ROUNDS)}>
          <dt>{t.compare.traffic}</dt>
          <dd>
            {describeCount(traffic?.messages ?? null, t)}
            {traffic && <small> {t.compare.bytesPerSecond(describeCount(traffic.bytes, t))}</small>}
          </dd>
        </div>
      </dl>
      {tradeOff && (
        <p>
          <span>{notes.filter(Boolean).join(' · ')}</span>
        </p>
      )}
    </div>
  )
}

/** A mean over the whole run would go on showing the join. */
const TRAFFIC_ROUNDS = 4

/** What the whole cluster has sent per second in the latest rounds; null if none is complete. */
function trafficOf(run: Run): { readonly messages: number; readonly bytes: number } | null {
  const { ticksPerRound, roundMs } = runTimeBase(run)
  const rounds = roundStatsBefore(run.trace, Math.floor(run.frame.tick / ticksPerRound)).slice(
    -TRAFFIC_ROUNDS,
  )
  if (rounds.length === 0) return null
  const rateOf = (key: 'messages' | 'bytes'): number => {
    const total = rounds.reduce((sum, round) => sum + round[key], 0)
    const rate = (1000 * total) / (rounds.length * roundMs)
    return rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate)
  }
  return { messages: rateOf('messages'), bytes: rateOf('bytes') }
}
