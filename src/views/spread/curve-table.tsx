import { clockAt, roundOf } from '../../core/clock.ts'
import type { SpreadTheory } from '../../core/theory.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { useMessages } from '../../ui/words.ts'
import { runTimeBase } from '../moment.ts'
import type { SpreadCurve } from './curve.ts'

interface CurveTableProps {
  readonly run: Run
  readonly curve: SpreadCurve
  readonly theory: SpreadTheory | null
}

/** Later rounds only repeat the last value. */
const MAX_ROWS = 60

/** The chart's table alternative, by round and by node. */
export function CurveTable({ run, curve, theory }: CurveTableProps) {
  const words = useMessages()
  const { spread, format } = words
  const { table } = spread
  const timeBase = runTimeBase(run)
  const holders = curve.infections
    .filter((infection) => infection !== null)
    .sort((a, b) => a.tick - b.tick || a.node - b.node)
  return (
    <details>
      <summary>{spread.numbers}</summary>
      <div className="spread-tables">
        <table className="twin">
          <caption>{table.byRound}</caption>
          <thead>
            <tr>
              <th scope="col">{table.round}</th>
              <th scope="col">{table.have}</th>
              {theory && <th scope="col">{table.expected}</th>}
              {theory && <th scope="col">{table.band}</th>}
            </tr>
          </thead>
          <tbody>
            {curve.counts.slice(0, MAX_ROWS).map((count, round) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a round is its index.
              <tr key={round}>
                <th scope="row">{format.number(round)}</th>
                <td>{format.number(count)}</td>
                {theory && <td>{format.number(oneDecimal(theory.expected[round] ?? theory.nodes))}</td>}
                {theory && (
                  <td>
                    {table.range(theory.low[round] ?? theory.nodes, theory.high[round] ?? theory.nodes)}
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
        <table className="twin">
          <caption>{table.byNode}</caption>
          <thead>
            <tr>
              <th scope="col">{table.node}</th>
              <th scope="col">{table.when}</th>
              <th scope="col">{table.from}</th>
              <th scope="col">{table.hops}</th>
            </tr>
          </thead>
          <tbody>
            {holders.map(({ node, tick, from, hops }) => (
              <tr key={node}>
                <th scope="row">{nodeName(node)}</th>
                <td>
                  {tick < 0
                    ? words.members.none
                    : words.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))}
                </td>
                <td>{from < 0 ? words.members.none : nodeName(from)}</td>
                <td>{hops === null ? words.members.none : format.number(hops)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  )
}
