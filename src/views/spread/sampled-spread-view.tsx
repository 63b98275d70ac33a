/** The spread view of a large cluster: the followed update's curve, and the beliefs about the focus member. */
import '../../ui/table.css'
import './spread.css'
import type { RoundSample, RoundSamples } from '../../session/samples/round-samples.ts'
import { timeoutRoundsOf } from '../../session/samples/scale-up.ts'
import type { Run } from '../../session/session.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { sampleCounts } from '../samples/counts.ts'
import { describeSampledSpread, followedIn, sampledSpread } from '../samples/spread.ts'
import { detectionIn, partitionStatus } from '../samples/status.ts'
import { useRefresh } from '../use-refresh.ts'
import { theoryForSamples } from './applicability.ts'
import { describeAgainstTheory, describeApplicability } from './curve.ts'
import { CurveChart } from './curve-chart.tsx'
import { FollowOffer, RoundTable } from './curve-section.tsx'
import { useRoundAxis } from './round-axis.ts'

interface Props {
  readonly run: Run
  readonly samples: RoundSamples
  readonly now: RoundSample
  readonly width: number
}

export function SampledSpreadView({ run }: Pick<Props, 'run'>) {
  useRefresh(run)
  const [ref, width] = useWidth<HTMLDivElement>()
  const { samples } = run
  const props = samples?.current && width > 0 && { run, samples, now: samples.current, width }
  return (
    <div className="spread" ref={ref}>
      {props && <SampledCurve {...props} />}
      {props && detectsFailures(run.protocol) && <BeliefsSection {...props} />}
    </div>
  )
}

function SampledCurve({ run, samples, now, width }: Props) {
  const t = useMessages()
  const followed = followedIn(run)
  if (followed === null) return <FollowOffer run={run} node={now.member} />
  const spread = sampledSpread(samples, followed)
  const reach = describeSampledSpread(samples, followed, t)
  if (spread === null)
    return (
      <section className="spread-part">
        <h2>{t.spread.heading}</h2>
        <p className="note">{reach}</p>
      </section>
    )
  const { counts, full } = spread
  const curve = { counts, now: { rounds: counts.length - 1, count: counts.at(-1) ?? 0 } }
  const applicability = theoryForSamples(run.schedule, samples, spread.start, full ?? curve.now.rounds)
  const { theory } = applicability
  const sentence = theory ? describeAgainstTheory(curve, theory, t) : reach
  return (
    <section className="spread-part">
      <h2>{t.spread.heading}</h2>
      <p>{sentence}</p>
      <CurveChart
        curve={curve}
        roundMs={run.schedule.timeBase.roundMs}
        nodes={full === null ? now.up.length : (counts[full] as number)}
        theory={theory}
        label={sentence}
        width={width}
      />
      <p className="note">{describeApplicability(applicability, t)}</p>
      <details>
        <summary>{t.spread.numbers}</summary>
        <div className="spread-tables">
          <RoundTable counts={counts} theory={theory} />
        </div>
      </details>
    </section>
  )
}

/** The number of recent rounds that fit in the chart. */
const MAX_ROUNDS = 80
const MIN_ROUNDS = 10
const HEIGHT_PX = 220

/** Charts how many nodes list the focus member as alive, and how many do not. */
function BeliefsSection({ run: { schedule }, samples, now, width }: Props) {
  const { beliefs } = useMessages().largeCluster
  const first = Math.max(0, now.round - MAX_ROUNDS)
  const rounds = samples.history(first).map((sample) => ({ x: sample.round, ...sampleCounts(sample) }))
  const failure = detectionIn(samples, now)?.round
  const timeout = timeoutRoundsOf(schedule.scenario)
  const status = partitionStatus(schedule, now)
  const rules = [
    failure !== undefined && { x: failure, label: beliefs.failure },
    failure !== undefined && timeout !== null && { x: failure + timeout, label: beliefs.timeout },
    status !== null &&
      status.kind !== 'cut' && {
        x: status.partition.until / schedule.timeBase.ticksPerRound,
        label: beliefs.healed,
      },
  ]
    .filter((rule) => rule !== false)
    .filter(({ x }) => x >= first && x <= now.round + MAX_ROUNDS)
  const last = Math.max(first + MIN_ROUNDS, now.round, ...rules.map(({ x }) => x + 2))
  const axis = useRoundAxis([first, last], schedule.timeBase.roundMs, 'roundAxis')
  const { believers, detected } = sampleCounts(now)
  const sentence = beliefs.at(now.round, believers, detected)
  const alive = rounds.map(({ x, believers: y }) => ({ x, y }))
  const failed = rounds.map(({ x, believers, detected: y }) => ({ x, y, label: beliefs.at(x, believers, y) }))
  return (
    <section className="spread-part">
      <h2>{beliefs.heading(now.member)}</h2>
      <p>{sentence}</p>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={sentence}
        x={axis}
        y={{ domain: [0, now.up.length], integer: true }}
        rules={rules}
        series={[
          { name: beliefs.alive, mark: 'line', color: 'live', points: alive },
          { name: beliefs.failed, mark: 'line', color: 'stale', dash: 'dashed', points: failed },
        ]}
      />
    </section>
  )
}
