/** The spread view's per-round charts: members believed live, and traffic per node. */

import { area, curveStepAfter, line } from 'd3'
import type { RoundStats } from '../../sim/trace/queries/round-stats.ts'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { useSharedExtent } from '../linked-views.ts'
import { Chart, chartLayout } from './chart.tsx'

interface Props {
  readonly rounds: readonly RoundStats[]
  readonly roundMs: number
  readonly width: number
}

const HEIGHT_PX = 130

/** Charts the messages and bytes sent per node and round. */
export function TrafficSection({ rounds, roundMs, width }: Props) {
  const { spread, format } = useMessages()
  const last = rounds.at(-1)
  if (last === undefined) return null
  const perNode = (value: number, { up }: RoundStats): number => (up === 0 ? 0 : value / up)
  const half = width > 560 ? (width - 24) / 2 : width
  const messagesOf = (one: RoundStats): number => perNode(one.messages, one)
  const bytesOf = (one: RoundStats): number => perNode(one.bytes, one)
  const sentence = spread.rates(twoDecimals(messagesOf(last)), twoDecimals(bytesOf(last)))
  return (
    <section className="spread-part">
      <h2>{spread.ratesHeading}</h2>
      <p>{sentence}</p>
      <div className="spread-pair">
        {(
          [
            [messagesOf, spread.messages],
            [bytesOf, spread.bytes],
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
              <th scope="col">{spread.messages}</th>
              <th scope="col">{spread.bytes}</th>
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
  const { spread, format, time } = useMessages()
  const from = rounds[0]?.round ?? 0
  const to = from + Math.max(rounds.length, 10)
  const max = useSharedExtent(name, Math.max(1, ...rounds.map(amountOf)))
  const layout = chartLayout(width, HEIGHT_PX, from, to, max * 1.1)
  const thick = Math.max(1, layout.x(from + 1) - layout.x(from) - 1)
  return (
    <Chart
      field={layout}
      label={label}
      xLabel={time.axisTitle(spread.roundAxis, roundMs)}
      number={format.number}
    >
      {rounds.map((one) => {
        const y = layout.y(amountOf(one))
        return (
          <rect
            key={one.round}
            className="bar-mark"
            x={layout.x(one.round)}
            y={y}
            width={thick}
            height={layout.bottom - y}
          >
            <title>{titleOf(one)}</title>
          </rect>
        )
      })}
    </Chart>
  )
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
  const { spread, format, time } = useMessages()
  const most = useSharedExtent('nodes', nodes)
  const last = rounds.at(-1)
  if (last === undefined) return null
  const from = rounds[0]?.round ?? 0
  const layout = chartLayout(width, BELIEVED_HEIGHT_PX, from, from + Math.max(rounds.length, 10), most)
  const { x, y } = layout
  // A round's values are sampled at its end.
  const end = ({ round }: RoundStats): number => x(round + 1)
  const truth = line<RoundStats>(end, ({ up }) => y(up)).curve(curveStepAfter)
  const mean = line<RoundStats>(end, ({ believed }) => y(believed))
  const range = area<RoundStats>(
    end,
    ({ least }) => y(least),
    ({ most }) => y(most),
  )
  const sentence = spread.believed(oneDecimal(last.believed), last.least, last.most, last.up)
  return (
    <section className="spread-part">
      <h2>{spread.believedHeading}</h2>
      <p>{sentence}</p>
      <Chart
        field={layout}
        label={sentence}
        xLabel={time.axisTitle(spread.roundAxis, roundMs)}
        number={format.number}
      >
        <path className="range" d={range([...rounds]) ?? ''}>
          <title>{spread.believedRange}</title>
        </path>
        <path className="believed" d={mean([...rounds]) ?? ''}>
          <title>{spread.believedMean}</title>
        </path>
        <path className="truth" d={truth([...rounds]) ?? ''}>
          <title>{spread.truth}</title>
        </path>
      </Chart>
      <ul className="spread-signs">
        <li>
          <span className="sign-line truth" aria-hidden="true" /> {spread.truth}
        </li>
        <li>
          <span className="sign-line believed" aria-hidden="true" /> {spread.believedMean}
        </li>
        <li>
          <span className="sign-line range" aria-hidden="true" /> {spread.believedRange}
        </li>
      </ul>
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
