import { area, curveStepAfter, line } from 'd3'
import type { RoundStats } from '../../trace/questions/history.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { useMessages } from '../../ui/words.ts'
import { useSharedExtent } from '../common.ts'
import { Chart, chartLayout } from './chart.tsx'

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
