/** The chart of an update's spread and of suspicions in a large cluster. */
import type { Scenario } from '../../../sim/core/scenario.ts'
import { Chart } from '../../../ui/chart/chart.tsx'
import type { Series } from '../../../ui/chart/series.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { modelledGossipMode } from '../../../views/spread/applicability.ts'
import { theorySeries } from '../../../views/spread/curve-chart.tsx'
import type { CrowdSummary } from './summary.ts'

interface Props {
  readonly summary: CrowdSummary
  readonly scenario: Scenario
  readonly width: number
}

const HEIGHT_PX = 240
const MIN_ROUNDS = 12
const MAX_CORNERS = 250

/** Plots how many nodes have the member's update and how many suspect it, next to the theory. */
export function CrowdChart({ summary, scenario, width }: Props) {
  const messages = useMessages()
  const { crowd } = messages
  const { points, theory, mode, timeoutRounds, healing } = summary
  const having = summary.condition === 'up' ? crowd.having : crowd.havingLast
  const last = Math.max(
    MIN_ROUNDS,
    theory ? theory.band.to + 1 : 0,
    timeoutRounds === null ? 0 : Math.ceil(timeoutRounds) + 3,
    points.at(-1)?.rounds ?? 0,
  )
  // Thin the points to what can be seen.
  const every = Math.ceil(points.length / MAX_CORNERS)
  const drawn = points.filter((_, i) => i % every === 0 || i === points.length - 1)
  const pointsOf = (what: 'having' | 'doubts') => drawn.map((point) => ({ x: point.rounds, y: point[what] }))
  const series: Series[] = theory ? theorySeries(theory, last, messages) : []
  const name = mode === 'rumour' ? crowd.hearing : having
  if (mode !== 'beliefs') series.push({ name, mark: 'line', color: 'follow', points: pointsOf('having') })
  if (mode !== 'rumour')
    series.push({
      name: crowd.doubting,
      mark: 'line',
      color: 'stale',
      dash: 'dashed',
      points: pointsOf('doubts'),
    })
  return (
    <figure>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={crowd.curve}
        x={{ domain: [0, last], integer: true, title: crowd.rounds }}
        y={{ domain: [0, scenario.nodes], integer: true }}
        series={series}
        rules={[
          ...(timeoutRounds === null ? [] : [{ x: timeoutRounds, label: crowd.timeoutRounds }]),
          ...(healing === null ? [] : [{ x: healing, label: crowd.healed }]),
        ]}
      />
      {hasOtherTheory(scenario) && <figcaption className="note">{crowd.noTheory}</figcaption>}
    </figure>
  )
}

/** Whether there is no theory for this scenario, but would be in push mode. */
function hasOtherTheory(scenario: Scenario): boolean {
  const pushing = { ...scenario, params: { ...scenario.params, exchange: 'push' } }
  return modelledGossipMode(scenario) === null && modelledGossipMode(pushing) !== null
}
