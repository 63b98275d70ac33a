/** The chart of an update's spread and of suspicions in a large cluster. */
import type { Scenario } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { modelledGossipMode } from '../../../views/spread/applicability.ts'
import { Chart, type ChartLayout, chartLayout } from '../../../views/spread/chart.tsx'
import { TheoryBand } from '../../../views/spread/curve-chart.tsx'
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
  const { crowd, spread, format } = useMessages()
  const { points, theory, mode, timeoutRounds, healing } = summary
  const having = summary.condition === 'up' ? crowd.having : crowd.havingLast
  const last = Math.max(
    MIN_ROUNDS,
    theory ? theory.band.to + 1 : 0,
    timeoutRounds === null ? 0 : Math.ceil(timeoutRounds) + 3,
    points.at(-1)?.rounds ?? 0,
  )
  const field = chartLayout(width, HEIGHT_PX, 0, last, scenario.nodes)
  // Thin the points to what can be seen.
  const every = Math.ceil(points.length / MAX_CORNERS)
  const drawn = points.filter((_, i) => i % every === 0 || i === points.length - 1)
  const pathOf = (what: 'having' | 'doubts'): string =>
    points.length === 0
      ? ''
      : `M${drawn.map((point) => [field.x(point.rounds), field.y(point[what])]).join('L')}`
  return (
    <figure>
      <Chart field={field} label={crowd.curve} xLabel={crowd.rounds} number={format.number}>
        {theory && <TheoryBand theory={theory} last={last} x={field.x} y={field.y} />}
        {timeoutRounds !== null && (
          <Mark field={field} rounds={timeoutRounds} row={0} name={crowd.timeoutRounds} />
        )}
        {healing !== null && <Mark field={field} rounds={healing} row={1} name={crowd.healed} />}
        {mode !== 'beliefs' && <path className="measured" d={pathOf('having')} />}
        {mode !== 'rumour' && <path className="doubting" d={pathOf('doubts')} />}
      </Chart>
      <figcaption className="crowd-key">
        {mode !== 'beliefs' && <span className="having">{mode === 'rumour' ? crowd.hearing : having}</span>}
        {mode !== 'rumour' && <span className="doubting">{crowd.doubting}</span>}
        {theory && (
          <>
            <span className="expected">{crowd.expected}</span>
            <span className="ends">{spread.endsSign}</span>
          </>
        )}
        {hasOtherTheory(scenario) && <small>{crowd.noTheory}</small>}
      </figcaption>
    </figure>
  )
}

/** Whether there is no theory for this scenario, but would be in push mode. */
function hasOtherTheory(scenario: Scenario): boolean {
  const pushing = { ...scenario, params: { ...scenario.params, exchange: 'push' } }
  return modelledGossipMode(scenario) === null && modelledGossipMode(pushing) !== null
}

interface MarkProps {
  readonly field: ChartLayout
  readonly rounds: number
  /** The label's row from the top, so that two labels do not overlap. */
  readonly row: number
  readonly name: string
}

/** A vertical marker on the curve, labelled on the side with more room. */
function Mark({ field, rounds, row, name }: MarkProps) {
  const x = field.x(rounds)
  const side = x > (field.left + field.right) / 2 ? -1 : 1
  return (
    <g className="moment">
      <line x1={x} x2={x} y1={field.top} y2={field.bottom} />
      <text
        x={x + side * 6 * field.scale}
        y={field.top + (14 + 16 * row) * field.scale}
        textAnchor={side < 0 ? 'end' : 'start'}
      >
        {name}
      </text>
    </g>
  )
}
