/** The spread view's per-round charts: members believed live, and traffic per node. */

import { rollups } from 'd3'
import { useContext } from 'react'
import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { Run, RunProps } from '../../session/session.ts'
import type { Believed, RoundStats } from '../../sim/trace/queries/round-stats.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { Chart, ChartFillsContext } from '../../ui/chart/chart.tsx'
import type { Axis } from '../../ui/chart/layout.ts'
import { DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { useOtherRoundMs, useRoundAxis } from './round-axis.ts'

interface Props {
  readonly rounds: readonly RoundStats[]
  readonly roundMs: number
  readonly width: number
}

const TRAFFIC_HEIGHT_PX = 150
const BELIEVED_HEIGHT_PX = 180
const AMOUNTS = ['messages', 'bytes'] as const

/** Charts the messages and bytes sent per node and round, or per second next to a run with another period. */
export function TrafficSection({ run, rounds, roundMs, width }: Props & RunProps) {
  const t = useMessages()
  const { spread } = t
  const x = useHistoryAxis(rounds, roundMs)
  // A chart that fills the stage is about one thing.
  const amounts = useContext(ChartFillsContext) ? AMOUNTS.slice(0, 1) : AMOUNTS
  const perSecond = useOtherRoundMs(roundMs) !== roundMs
  const scale = perSecond ? 1000 / roundMs : 1
  const labels = perSecond ? spread.perSecond : spread
  const perNode = (one: RoundStats, amount: (typeof AMOUNTS)[number]): number =>
    one.up === 0 ? 0 : Math.round((one[amount] / one.up) * scale * 100) / 100
  const max = {
    messages: useSharedExtent('messages', Math.max(1, ...rounds.map((one) => perNode(one, 'messages')))),
    bytes: useSharedExtent('bytes', Math.max(1, ...rounds.map((one) => perNode(one, 'bytes')))),
  }
  const last = rounds.at(-1)
  if (last === undefined) return null
  const sentence = labels.rates(perNode(last, 'messages'), perNode(last, 'bytes'))
  return (
    <section className="spread-part">
      <h2>{spread.ratesHeading}</h2>
      <p>
        {sentence} <strong>{describeKinds(run, last.round, t)}</strong>
      </p>
      <div className="spread-pair">
        {amounts.map((amount) => {
          const points = rounds.map((one) => {
            const y = perNode(one, amount)
            return { x: one.round, y, label: spread.rateAt(one.round, y) }
          })
          return (
            <Chart
              key={amount}
              width={amounts.length > 1 && width > 560 ? (width - 24) / 2 : width}
              height={TRAFFIC_HEIGHT_PX}
              label={`${labels[amount]}. ${sentence}`}
              x={x}
              y={{ domain: [0, max[amount] * 1.1], integer: true, title: labels[amount] }}
              series={[{ mark: 'bars', color: 'past', points }]}
            />
          )
        })}
      </div>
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

function useHistoryAxis(rounds: readonly RoundStats[], roundMs: number): Axis {
  const from = rounds[0]?.round ?? 0
  const length = useSharedRounds('history', Math.max(rounds.length, 10), roundMs)
  return useRoundAxis([from, from + length], roundMs, 'roundAxis')
}

interface BelievedProps extends Props {
  readonly nodes: number
  /** At the cursor, which may be past the last whole round. */
  readonly now: Believed
}

/** Charts how many members are believed live against how many are up. */
export function BelievedSection({ rounds, now, nodes, roundMs, width }: BelievedProps) {
  const { spread } = useMessages()
  const x = useHistoryAxis(rounds, roundMs)
  const most = useSharedExtent('nodes', nodes)
  if (rounds.length === 0) return null
  // A round's values are sampled at its end.
  const believed = rounds.map(({ round, believed }) => ({ x: round + 1, y: believed }))
  const range = rounds.map(({ round, least, most }) => ({ x: round + 1, y: least, high: most }))
  const up = rounds.map(({ round, up }) => ({ x: round + 1, y: up }))
  const sentence = spread.believed(oneDecimal(now.believed), now.least, now.most, now.up)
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
        <DataTable
          rows={rounds}
          columns={[
            [spread.table.round, ({ round }) => round],
            [spread.truth, ({ up }) => up],
            [spread.believedMean, ({ believed }) => oneDecimal(believed)],
            [spread.believedRange, ({ least, most }) => spread.table.range(least, most)],
          ]}
        />
      </details>
    </section>
  )
}
