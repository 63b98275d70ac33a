/** The chart of a stamp's dissemination, with the theoretical band. */
import type { Messages } from '../../locales/index.ts'
import type { MissedCalls } from '../../model/simulated/missed-calls.ts'
import { roundsToReach, type SpreadCurve } from '../../model/simulated/spread-curve.ts'
import type { SpreadTheory } from '../../sim/core/math/spread-theory.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { ChartLayout } from '../../ui/chart/layout.ts'
import type { Series } from '../../ui/chart/series.tsx'
import { fontScale } from '../../ui/draw/text-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { useRoundAxis } from './round-axis.ts'

interface Props {
  readonly curve: Pick<SpreadCurve, 'counts' | 'now'>
  readonly nodes: number
  readonly theory: SpreadTheory | null
  readonly missed?: MissedCalls | undefined
  readonly marksSecondHalf?: boolean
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
/** The width that the time axis needs for its full title. */
const LONG_TITLE_PX = 300
/** Room above the curve for its counts and the bracket. */
const HEADROOM_PX = 40

/** Plots how many nodes have the stamp per round, against the theory where it applies. */
export function CurveChart({
  curve,
  nodes,
  theory,
  missed,
  marksSecondHalf,
  label,
  roundMs,
  width,
  height = HEIGHT_PX,
  isCompact,
}: Props) {
  const messages = useMessages()
  const { spread, format } = messages
  const expectedEnd = theory ? theory.band.to + PADDING_ROUNDS : 0
  const full = roundsToReach(curve, nodes)
  const needed = Math.max(MIN_ROUNDS, expectedEnd, (full ?? Math.ceil(curve.now.rounds)) + PADDING_ROUNDS)
  const extent = useSharedRounds('stamp', needed, roundMs)
  const last = Math.floor(extent)
  // The curve is flat once every node has the stamp.
  const counts = curve.counts.slice(0, last + 1)
  // A node may join or restart after all had the stamp.
  const top = Math.max(nodes, ...counts)
  // The theory's band and lines leave no room for more.
  const isAnnotated = !isCompact && theory === null
  const half = isAnnotated && marksSecondHalf ? roundsToReach(curve, nodes / 2) : null
  const digits = format.number(nodes).length
  const countPx = DIGIT_PX * (isCompact ? digits + 1 : (digits + 0.5) * fontScale())
  const hasRoomForAll = width / (last + 1) >= countPx
  const points = counts.map((y, x) => {
    const isWritten = isCompact
      ? hasRoomForAll || x === counts.length - 1
      : isAnnotated && x <= (full ?? last) && (hasRoomForAll || x === half || x === full)
    return {
      x,
      y,
      label: spread.point(x, y, Math.max(y, nodes)),
      text: isWritten ? format.number(y) : undefined,
    }
  })
  // The cursor may be between two rounds.
  const now = curve.now.rounds <= extent ? [{ x: curve.now.rounds, y: curve.now.count, size: 0.4 }] : []
  const x = useRoundAxis([0, extent], roundMs, 'rounds')
  const title = x.unit || width >= LONG_TITLE_PX * fontScale() ? x.title : spread.roundsShort
  const headroom = isAnnotated ? HEADROOM_PX * fontScale() : 0
  const y = { domain: [0, useSharedExtent('nodes', top)], integer: true, headroom } as const
  return (
    <Chart
      width={width}
      height={height}
      label={label}
      x={isCompact ? { ...x, title: spread.roundsShort, inset: DIGIT_PX } : { ...x, title }}
      y={isCompact ? { ...y, ticks: [0, nodes] } : y}
      rules={isCompact || (isAnnotated && full !== null) ? [] : now}
      background={(layout) =>
        half !== null && full !== null && full > half && <SecondHalf from={half} to={full} layout={layout} />
      }
      series={[
        ...(theory ? theorySeries(theory, last, messages) : []),
        ...(missed
          ? [missedSeries(missed, full === null && missed.counts.length < counts.length - 1, messages)]
          : []),
        {
          name: isCompact ? undefined : spread[theory ? 'thisRun' : 'holders'],
          mark: 'line',
          color: 'follow',
          marker: 'circle',
          points: [...points, ...now],
        },
      ]}
    />
  )
}

interface SecondHalfProps {
  readonly from: number
  readonly to: number
  readonly layout: ChartLayout
}

/** Brackets the rounds from half of the nodes to all of them. */
function SecondHalf({ from, to, layout: { x, left, right, top, bottom, linePx } }: SecondHalfProps) {
  const { spread } = useMessages()
  const y = top + linePx / 2
  const isLeft = x(to) < (left + right) / 2
  return (
    <g className="second-half">
      <rect x={x(from)} y={y} width={x(to) - x(from)} height={bottom - y} />
      <path d={`M${x(from)},${y + 4}V${y}H${x(to)}v4`} />
      <text x={x(isLeft ? from : to)} y={y - 5} textAnchor={isLeft ? 'start' : 'end'}>
        {spread.secondHalf(to - from)}
      </text>
    </g>
  )
}

/** `endsEarly` is whether the curve has stalled. The later rounds are not counted, and must not look like zero. */
function missedSeries({ kind, counts }: MissedCalls, endsEarly: boolean, { spread }: Messages): Series {
  const what = spread.missed[kind]
  const name = endsEarly ? spread.countedUntil(what, counts.length) : what
  const points = counts.map((y, x) => ({ x, y, label: `${what} · ${spread.rateAt(x + 1, y)}` }))
  if (kind === 'push') return { name, mark: 'bars', color: 'past', points }
  // These are nodes and not calls, so they must not look like the bars of a run beside them.
  const atRoundEnds = points.map((point) => ({ ...point, x: point.x + 1 }))
  return { name, mark: 'line', color: 'ink', dash: 'dotted', points: atRoundEnds }
}

/** Returns the 5–95 % band, the mean, and the range of rounds in which nine runs in ten finish. */
function theorySeries(theory: SpreadTheory, last: number, { spread, format }: Messages): Series[] {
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
