/** The spread view's chart of the network load. */

import { rollups } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { LiveProps, Run } from '../../session/session.ts'
import type { RoundStats } from '../../sim/trace/queries/round-stats.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { useOtherRoundMs, useRoundAxis } from './round-axis.ts'

interface Props {
  readonly rounds: readonly RoundStats[]
  readonly roundMs: number
  readonly width: number
}

const HEIGHT_PX = 150
const MIN_ROUNDS = 10

/** Charts the messages sent per node and round, or per second next to a run with another period. */
export function TrafficSection({ run, rounds, roundMs, width }: Props & LiveProps) {
  const t = useMessages()
  const { spread } = t
  const from = rounds[0]?.round ?? 0
  const length = useSharedRounds('history', Math.max(rounds.length, MIN_ROUNDS), roundMs)
  const x = useRoundAxis([from, from + length], roundMs, 'roundAxis')
  const perSecond = useOtherRoundMs(roundMs) !== roundMs
  const scale = perSecond ? 1000 / roundMs : 1
  const labels = perSecond ? spread.perSecond : spread
  const perNode = (one: RoundStats, amount: 'messages' | 'bytes'): number =>
    one.up === 0 ? 0 : Math.round((one[amount] / one.up) * scale * 100) / 100
  const points = rounds.map((one) => {
    const y = perNode(one, 'messages')
    return { x: one.round, y, label: spread.rateAt(one.round, y) }
  })
  const max = useSharedExtent('messages', Math.max(1, ...points.map(({ y }) => y)))
  const last = rounds.at(-1)
  if (last === undefined) return null
  const sentence = labels.rates(perNode(last, 'messages'), perNode(last, 'bytes'))
  return (
    <section className="spread-part">
      <h2>{spread.ratesHeading}</h2>
      <p>
        {sentence} <strong>{describeKinds(run, last.round, t)}</strong>
      </p>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={`${labels.messages}. ${sentence}`}
        x={x}
        y={{ domain: [0, max * 1.1], integer: true, title: labels.messages }}
        series={[{ mark: 'bars', color: 'past', points }]}
      />
      <details>
        <summary>{spread.numbers}</summary>
        <DataTable
          rows={rounds}
          columns={[
            [spread.table.round, ({ round }) => round],
            [labels.messages, (one) => perNode(one, 'messages')],
            [labels.bytes, (one) => perNode(one, 'bytes')],
          ]}
        />
      </details>
    </section>
  )
}

/** Counts a round's messages by kind; null if it has none, or is no longer in memory. */
function describeKinds({ trace, protocol }: Run, round: number, t: Messages): string | null {
  if (trace.missing({ from: round, to: round + 1 }) !== null || isFlooded(trace, round)) return null
  const counts = rollups(
    messagesSentBetween(trace, round, round),
    ({ length }) => length,
    ({ kind }) => kindName(t.messageKinds, protocol.messageKinds[kind]),
  )
  return counts.length > 0 ? t.narration.sentInAll(counts) : null
}
