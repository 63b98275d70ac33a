/** The chart beside the graph of a message storm: each round's messages, and those of gossip. */
import './storm-chart.css'
import { describeStorm, stormRounds } from '../../model/storm.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { ALWAYS_RELAY } from '../../sim/script/listings/always-relay.ts'
import { Chart, ChartFillsContext } from '../../ui/chart/chart.tsx'
import { fontScale } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { WholeWords } from '../../ui/whole-words.tsx'

/** More bars would leave no room for their counts. */
const ROUNDS = 4
const HEIGHT_PX = 260
/** Room above the highest bar for its count. */
const HEADROOM_PX = 24

export function StormChart({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const { storm, rateAt, roundAxis } = t.spread
  const [ref, width] = useWidth<HTMLElement>()
  const rounds = stormRounds(run).slice(-ROUNDS)
  const first = rounds[0]?.round ?? 0
  const bars = rounds.map(({ round, messages: y }) => ({ x: round - 0.5, y, label: rateAt(round, y) }))
  const gossip = rounds.map(({ round: x, up: y }) => ({ x, y }))
  const top = Math.max(run.trace.nodes, ...bars.map(({ y }) => y))
  return (
    <section className="storm-chart" data-hold ref={ref}>
      <h2>{storm.heading}</h2>
      {run.store.get().scenario.code?.text === ALWAYS_RELAY && (
        <p className="note">
          <WholeWords>{storm.originalRule}</WholeWords>
        </p>
      )}
      <ChartFillsContext value={true}>
        <Chart
          width={width}
          height={HEIGHT_PX}
          label={describeStorm(run, t) ?? storm.heading}
          x={{
            domain: [first - 0.5, first + ROUNDS - 0.5],
            ticks: gossip.map(({ x }) => x),
            title: roundAxis,
          }}
          y={{ domain: [0, top], ticks: [0], headroom: HEADROOM_PX * fontScale() }}
          series={[
            { name: storm.messages, mark: 'bars', color: 'alarm', points: bars },
            {
              name: storm.gossip(gossip.at(-1)?.y ?? run.trace.nodes),
              mark: 'line',
              color: 'ink',
              marker: 'circle',
              points: gossip,
            },
          ]}
        >
          {({ x, y }) =>
            rounds.map(({ round, messages }) => (
              <text key={round} className="point-text" x={x(round)} y={y(messages)} dy="-0.7em">
                {t.format.number(messages)}
              </text>
            ))
          }
        </Chart>
      </ChartFillsContext>
    </section>
  )
}
