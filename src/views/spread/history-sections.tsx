/** The spread view's per-round charts: members believed live, and traffic per node. */

import type { RoundStats } from '../../sim/trace/queries/round-stats.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { Axis } from '../../ui/chart/layout.ts'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { useSharedExtent, useSharedRounds } from '../linked-views.ts'
import { useOtherRoundMs, useRoundAxis } from './round-axis.ts'

interface Props {
  readonly rounds: readonly RoundStats[]
  readonly roundMs: number
  readonly width: number
}

const HEIGHT_PX = 130

/** Charts the messages and bytes sent per node and round, or per second next to a run with another period. */
export function TrafficSection({ rounds, roundMs, width }: Props) {
  const { spread, format } = useMessages()
  const perSecond = useOtherRoundMs(roundMs) !== roundMs
  const labels = perSecond ? spread.perSecond : spread
  const factor = perSecond ? 1000 / roundMs : 1
  const last = rounds.at(-1)
  if (last === undefined) return null
  const perNode = (value: number, { up }: RoundStats): number => (up === 0 ? 0 : (factor * value) / up)
  const half = width > 560 ? (width - 24) / 2 : width
  const messagesOf = (one: RoundStats): number => perNode(one.messages, one)
  const bytesOf = (one: RoundStats): number => perNode(one.bytes, one)
  const sentence = labels.rates(twoDecimals(messagesOf(last)), twoDecimals(bytesOf(last)))
  return (
    <section className="spread-part">
      <h2>{spread.ratesHeading}</h2>
      <p>{sentence}</p>
      <div className="spread-pair">
        {(
          [
            [messagesOf, labels.messages],
            [bytesOf, labels.bytes],
          ] as const
        ).map(([amountOf, name]) => (
          <figure key={name}>
            <figcaption className="note">{name}</figcaption>
            <Bars
              name={name}
              rounds={rounds}
              amountOf={amountOf}
              roundMs={roundMs}
              width={half}
              label={`${name}. ${sentence}`}
              titleOf={(one) => spread.rateAt(one.round, twoDecimals(amountOf(one)))}
            />
          </figure>
        ))}
      </div>
      <details>
        <summary>{spread.numbers}</summary>
        <table className="twin">
          <thead>
            <tr>
              <th scope="col">{spread.table.round}</th>
              <th scope="col">{labels.messages}</th>
              <th scope="col">{labels.bytes}</th>
            </tr>
          </thead>
          <tbody>
            {rounds.map((one) => (
              <tr key={one.round}>
                <th scope="row">{format.number(one.round)}</th>
                <td>{format.number(twoDecimals(messagesOf(one)))}</td>
                <td>{format.number(twoDecimals(bytesOf(one)))}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </section>
  )
}

interface BarsProps {
  /** The name of the metric. */
  readonly name: string
  readonly rounds: readonly RoundStats[]
  readonly roundMs: number
  readonly width: number
  readonly label: string
  amountOf(one: RoundStats): number
  titleOf(one: RoundStats): string
}

function Bars({ name, rounds, roundMs, width, label, amountOf, titleOf }: BarsProps) {
  const x = useHistoryAxis(rounds, roundMs)
  const max = useSharedExtent(name, Math.max(1, ...rounds.map(amountOf)))
  const points = rounds.map((one) => ({ x: one.round, y: amountOf(one), label: titleOf(one) }))
  return (
    <Chart
      width={width}
      height={HEIGHT_PX}
      label={label}
      x={x}
      y={{ domain: [0, max * 1.1], integer: true }}
      series={[{ mark: 'bars', color: 'past', points }]}
    />
  )
}

function useHistoryAxis(rounds: readonly RoundStats[], roundMs: number): Axis {
  const from = rounds[0]?.round ?? 0
  const length = useSharedRounds('history', Math.max(rounds.length, 10), roundMs)
  return useRoundAxis([from, from + length], roundMs, 'roundAxis')
}

function twoDecimals(value: number): number {
  return Math.round(value * 100) / 100
}

interface BelievedSectionProps {
  readonly rounds: readonly RoundStats[]
  readonly nodes: number
  readonly roundMs: number
  readonly width: number
}

const BELIEVED_HEIGHT_PX = 180

/** Charts how many members are believed live against how many are up. */
export function BelievedSection({ rounds, nodes, roundMs, width }: BelievedSectionProps) {
  const { spread, format } = useMessages()
  const x = useHistoryAxis(rounds, roundMs)
  const most = useSharedExtent('nodes', nodes)
  const last = rounds.at(-1)
  if (last === undefined) return null
  // A round's values are sampled at its end.
  const believed = rounds.map(({ round, believed }) => ({ x: round + 1, y: believed }))
  const range = rounds.map(({ round, least, most }) => ({ x: round + 1, y: least, high: most }))
  const up = rounds.map(({ round, up }) => ({ x: round + 1, y: up }))
  const sentence = spread.believed(oneDecimal(last.believed), last.least, last.most, last.up)
  return (
    <section className="spread-part">
      <h2>{spread.believedHeading}</h2>
      <p>{sentence}</p>
      <Chart
        width={width}
        height={BELIEVED_HEIGHT_PX}
        label={sentence}
        x={x}
        y={{ domain: [0, most], integer: true }}
        series={[
          { name: spread.believedRange, mark: 'band', color: 'live', points: range },
          { name: spread.believedMean, mark: 'line', color: 'live', points: believed },
          { name: spread.truth, mark: 'step', color: 'ink', dash: 'dotted', points: up },
        ]}
      />
      <details>
        <summary>{spread.numbers}</summary>
        <table className="twin">
          <thead>
            <tr>
              <th scope="col">{spread.table.round}</th>
              <th scope="col">{spread.truth}</th>
              <th scope="col">{spread.believedMean}</th>
              <th scope="col">{spread.believedRange}</th>
            </tr>
          </thead>
          <tbody>
            {rounds.map(({ round, up, believed, least, most }) => (
              <tr key={round}>
                <th scope="row">{format.number(round)}</th>
                <td>{format.number(up)}</td>
                <td>{format.number(oneDecimal(believed))}</td>
                <td>{spread.table.range(least, most)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </section>
  )
}
