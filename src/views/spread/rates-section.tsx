import type { RoundFigures } from '../../trace/questions/history.ts'
import { useLaterWords } from '../../ui/words.ts'
import { useExtent } from '../common.ts'
import { Chart, fieldOf } from './chart.tsx'

interface Props {
  readonly rounds: readonly RoundFigures[]
  readonly roundMs: number
  readonly width: number
}

const HEIGHT_PX = 130

/** What a node sends a round: messages, and bytes. */
export function RatesSection({ rounds, roundMs, width }: Props) {
  const { spread, format } = useLaterWords()
  const last = rounds.at(-1)
  if (last === undefined) return null
  const perNode = (value: number, { up }: RoundFigures): number => (up === 0 ? 0 : value / up)
  const half = width > 560 ? (width - 24) / 2 : width
  const messagesOf = (one: RoundFigures): number => perNode(one.messages, one)
  const bytesOf = (one: RoundFigures): number => perNode(one.bytes, one)
  const sentence = spread.rates(tidy(messagesOf(last)), tidy(bytesOf(last)))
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
              titleOf={(one) => spread.rateAt(one.round, tidy(amountOf(one)))}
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
                <td>{format.number(tidy(messagesOf(one)))}</td>
                <td>{format.number(tidy(bytesOf(one)))}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </section>
  )
}

interface BarsProps {
  /** What is measured. */
  readonly name: string
  readonly rounds: readonly RoundFigures[]
  readonly roundMs: number
  readonly width: number
  readonly label: string
  amountOf(one: RoundFigures): number
  titleOf(one: RoundFigures): string
}

function Bars({ name, rounds, roundMs, width, label, amountOf, titleOf }: BarsProps) {
  const { spread, format, time } = useLaterWords()
  const from = rounds[0]?.round ?? 0
  const to = from + Math.max(rounds.length, 10)
  const most = useExtent(name, Math.max(1, ...rounds.map(amountOf)))
  const field = fieldOf(width, HEIGHT_PX, from, to, most * 1.1)
  const thick = Math.max(1, field.x(from + 1) - field.x(from) - 1)
  return (
    <Chart
      field={field}
      label={label}
      xLabel={time.axisTitle(spread.roundAxis, roundMs)}
      number={format.number}
    >
      {rounds.map((one) => {
        const y = field.y(amountOf(one))
        return (
          <rect
            key={one.round}
            className="bar-mark"
            x={field.x(one.round)}
            y={y}
            width={thick}
            height={field.bottom - y}
          >
            <title>{titleOf(one)}</title>
          </rect>
        )
      })}
    </Chart>
  )
}

/** As exact as anybody reads it. */
function tidy(value: number): number {
  return Math.round(value * 100) / 100
}
