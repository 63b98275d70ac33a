/** The chart of a stamp's dissemination, with the theoretical band. */
import { area, line } from 'd3'
import type { SpreadTheory } from '../../sim/core/spread-theory.ts'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent } from '../linked-views.ts'
import { Chart, chartLayout, roundPx } from './chart.tsx'
import { roundsToReach, type SpreadCurve } from './curve.ts'

interface Props {
  readonly curve: SpreadCurve
  readonly nodes: number
  readonly theory: SpreadTheory | null
  /** The chart's text alternative. */
  readonly label: string
  readonly roundMs: number
  readonly width: number
}

const HEIGHT_PX = 260
/** Extra rounds after the last one of interest. */
const PADDING_ROUNDS = 1
const MIN_ROUNDS = 4

/** Plots how many nodes have the stamp per round, against the theory where it applies. */
export function CurveChart({ curve, nodes, theory, label, roundMs, width }: Props) {
  const { spread, format, time } = useMessages()
  const expectedEnd = theory ? theory.band.to + PADDING_ROUNDS : 0
  const full = roundsToReach(curve, nodes)
  const needed = Math.max(MIN_ROUNDS, expectedEnd, (full ?? Math.ceil(curve.now.rounds)) + PADDING_ROUNDS)
  const last = useSharedExtent('rounds of a stamp', needed)
  const layout = chartLayout(width, HEIGHT_PX, 0, last, useSharedExtent('nodes', nodes))
  const { x, y } = layout
  // The curve is flat once every node has the stamp.
  const points = curve.counts.slice(0, last + 1).map((count, round) => [round, count] as const)
  const inView = curve.now.rounds <= last
  const now = inView ? [[curve.now.rounds, curve.now.count] as const] : []
  const path = line<readonly [number, number]>(
    ([round]) => x(round),
    ([, count]) => y(count),
  )
  return (
    <Chart
      field={layout}
      label={label}
      xLabel={time.axisTitle(spread.rounds, roundMs)}
      number={format.number}
    >
      {theory && <TheoryBand theory={theory} last={last} x={x} y={y} />}
      <path className="measured" d={path([...points, ...now]) ?? ''} />
      {points.map(([round, count]) => (
        <circle key={round} className="measured-point" cx={x(round)} cy={y(count)} r={4}>
          <title>{spread.point(round, count, nodes)}</title>
        </circle>
      ))}
      {inView && (
        <line
          className="now"
          x1={x(curve.now.rounds)}
          x2={x(curve.now.rounds)}
          y1={layout.top}
          y2={layout.bottom}
        />
      )}
    </Chart>
  )
}

interface TheoryBandProps {
  readonly theory: SpreadTheory
  readonly last: number
  x(value: number): number
  y(value: number): number
}

/** Draws the 5–95 % band, the mean, and the range of rounds in which nine runs in ten finish. */
export function TheoryBand({ theory, last, x, y }: TheoryBandProps) {
  const { spread, format } = useMessages()
  const rounds = Array.from({ length: last + 1 }, (_, round) => round)
  const at = (values: readonly number[], round: number): number => values[round] ?? theory.nodes
  const band = area<number>(
    (round) => x(round),
    (round) => y(at(theory.low, round)),
    (round) => y(at(theory.high, round)),
  )
  const mean = line<number>(
    (round) => x(round),
    (round) => roundPx(y(at(theory.expected, round))),
  )
  const { from, to, coverage } = theory.band
  const top = y(theory.nodes)
  return (
    <>
      <path className="band" d={band(rounds) ?? ''}>
        <title>{spread.band}</title>
      </path>
      <path className="expected" d={mean(rounds) ?? ''}>
        <title>{spread.expected}</title>
      </path>
      <path className="ends" d={`M${x(from)},${top - 6}v12m0,-6H${x(to)}m0,-6v12`}>
        <title>{spread.ends(from, to, format.percent(coverage))}</title>
      </path>
    </>
  )
}
