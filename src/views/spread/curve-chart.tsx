/** The chart of a stamp's dissemination, with the theoretical band. */
import type { OpeningMessages } from '../../locales/index.ts'
import { roundsToReach, type SpreadCurve } from '../../model/simulated/spread-curve.ts'
import type { SpreadTheory } from '../../sim/core/spread-theory.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { Series } from '../../ui/chart/series.tsx'
import { useOpeningMessages } from '../../ui/messages.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { useRoundAxis } from './round-axis.ts'

interface Props {
  readonly curve: Pick<SpreadCurve, 'counts' | 'now'>
  readonly nodes: number
  readonly theory: SpreadTheory | null
  /** The chart's text alternative. */
  readonly label: string
  readonly roundMs: number
  readonly width: number
  readonly height?: number | undefined
  /** For the side panel: the counts are written at the points, instead of a scale and a legend. */
  readonly isCompact?: boolean
}

const HEIGHT_PX = 260
/** The room that a count needs for each of its digits. */
const DIGIT_PX = 10
/** Extra rounds after the last one of interest. */
const PADDING_ROUNDS = 1
const MIN_ROUNDS = 4

/** Plots how many nodes have the stamp per round, against the theory where it applies. */
export function CurveChart({
  curve,
  nodes,
  theory,
  label,
  roundMs,
  width,
  height = HEIGHT_PX,
  isCompact,
}: Props) {
  const messages = useOpeningMessages()
  const { spread, format } = messages
  const expectedEnd = theory ? theory.band.to + PADDING_ROUNDS : 0
  const full = roundsToReach(curve, nodes)
  const needed = Math.max(MIN_ROUNDS, expectedEnd, (full ?? Math.ceil(curve.now.rounds)) + PADDING_ROUNDS)
  const extent = useSharedRounds('stamp', needed, roundMs)
  const last = Math.floor(extent)
  // The curve is flat once every node has the stamp.
  const counts = curve.counts.slice(0, last + 1)
  const hasRoomForAll = width / (last + 1) >= DIGIT_PX * (format.number(nodes).length + 1)
  const points = counts.map((y, x) => {
    const isWritten = isCompact && (hasRoomForAll || x === counts.length - 1)
    return { x, y, label: spread.point(x, y, nodes), text: isWritten ? format.number(y) : undefined }
  })
  // The cursor may be between two rounds.
  const now = curve.now.rounds <= extent ? [{ x: curve.now.rounds, y: curve.now.count, size: 0.4 }] : []
  const x = useRoundAxis([0, extent], roundMs, 'rounds')
  const y = { domain: [0, useSharedExtent('nodes', nodes)], integer: true } as const
  return (
    <Chart
      width={width}
      height={height}
      label={label}
      x={isCompact ? { ...x, title: spread.roundsShort, inset: DIGIT_PX } : x}
      y={isCompact ? { ...y, ticks: [0, nodes] } : y}
      rules={isCompact ? [] : now}
      series={[
        ...(theory ? theorySeries(theory, last, messages) : []),
        {
          name: isCompact ? undefined : spread.thisRun,
          mark: 'line',
          color: 'follow',
          marker: 'circle',
          points: [...points, ...now],
        },
      ]}
    />
  )
}

/** Returns the 5–95 % band, the mean, and the range of rounds in which nine runs in ten finish. */
function theorySeries(theory: SpreadTheory, last: number, { spread, format }: OpeningMessages): Series[] {
  const { nodes, expected, low, high, band } = theory
  const points = Array.from({ length: last + 1 }, (_, x) => ({ x, y: expected[x] ?? nodes }))
  const label = spread.ends(band.from, band.to, format.percent(band.coverage))
  return [
    {
      name: spread.band,
      mark: 'band',
      color: 'follow',
      className: 'theory',
      points: points.map(({ x, y }) => ({ x, y, low: low[x] ?? nodes, high: high[x] ?? nodes })),
    },
    { name: spread.expected, mark: 'line', color: 'ink', dash: 'dashed', points },
    {
      name: spread.endsSign,
      mark: 'line',
      color: 'ink',
      marker: 'tick',
      points: [band.from, band.to].map((x) => ({ x, y: nodes, label })),
    },
  ]
}
