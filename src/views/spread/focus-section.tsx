/** The spread view's chart of the beliefs about the focus member, for a recording that has no others. */

import type { Overview } from '../../model/cluster.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useRoundAxis } from './round-axis.ts'

interface Props {
  readonly overview: Overview
  readonly nodes: number
  readonly roundMs: number
  readonly width: number
}

/** The number of recent rounds that fit in the chart. */
const MAX_ROUNDS = 80
const MIN_ROUNDS = 10
const HEIGHT_PX = 220

/** Charts how many nodes list the focus member as alive, and how many do not. */
export function FocusSection({ overview, nodes, roundMs, width }: Props) {
  const { beliefs } = useMessages().largeCluster
  const { first, rounds, marks } = overview.history(MAX_ROUNDS)
  const now = overview.counts
  const rules = marks.map(({ name, round }) => ({ x: round, label: beliefs[name] }))
  const last = Math.max(first + MIN_ROUNDS, now.round, ...rules.map(({ x }) => x + 2))
  const axis = useRoundAxis([first, last], roundMs, 'roundAxis')
  const sentence = beliefs.at(now.round, now.believers, now.detected)
  const alive = rounds.map(({ round: x, believers: y }) => ({ x, y }))
  const failed = rounds.map(({ round: x, believers, detected: y }) => ({
    x,
    y,
    label: beliefs.at(x, believers, y),
  }))
  return (
    <section className="spread-part">
      <h2>{beliefs.heading(now.node)}</h2>
      <p>{sentence}</p>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={sentence}
        x={axis}
        y={{ domain: [0, nodes], integer: true }}
        rules={rules}
        series={[
          { name: beliefs.alive, mark: 'line', color: 'live', points: alive },
          { name: beliefs.failed, mark: 'line', color: 'stale', dash: 'dashed', points: failed },
        ]}
      />
    </section>
  )
}
