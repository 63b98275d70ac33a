/** The chart of a sweep's results, and its legend. */
import { useState } from 'react'
import type { SweepPlan } from '../../experiments/sweep/plan.ts'
import type { Row } from '../../experiments/sweep/table.ts'
import { useMessages } from '../../ui/messages.ts'
import { chartLayout } from '../../views/spread/chart.tsx'
import { axisLabel, axisValueLabel } from './axis-labels.ts'
import { axisPositionsOf, type ChartScale, linearChartScale, logChartScale } from './scales.ts'
import { SeriesMarker, seriesClass } from './series.tsx'
import type { LogFit, TheoryName } from './theory.ts'
import './sweep-chart.css'

/** One trial's value. */
export interface TrialDot {
  readonly cell: number
  readonly trial: number
  readonly value: number
}

interface Props {
  readonly plan: SweepPlan
  /** One outcome's statistics, by cell. */
  readonly rows: readonly Row[]
  readonly dots: readonly TrialDot[]
  /** The theoretical value by cell; null where there is none. */
  readonly expected: readonly (number | null)[]
  readonly width: number
  /** The text alternative. */
  readonly label: string
  addressOf(dot: TrialDot): string
}

const HEIGHT_PX = 320
const STEPS = 5
/** The gap between side-by-side series, as a share of the chart's width. */
const SERIES_GAP = 0.09

/** From this ratio of largest to smallest value, the scale is logarithmic. */
const LOG_SCALE_RATIO = 100

/**
 * Returns the median of a time or the mean of a count. Counts are often 0 or a few integers, so their median
 * hides the trend.
 */
export function centralValueOf({ unit, mean, p50 }: Row): number | null {
  return unit === 'ms' ? p50 : mean
}

function isWide(values: readonly number[]): boolean {
  return values.length > 1 && Math.max(...values) / Math.min(...values) >= LOG_SCALE_RATIO
}

function scaleOf(values: readonly number[]): ChartScale {
  return isWide(values)
    ? logChartScale(values)
    : linearChartScale(values.length > 0 ? Math.max(...values) : 1, STEPS)
}

/** Plots each series' central value and the band that holds 90 % of the runs. */
export function SweepChart({ plan, rows, dots, expected, width, label, addressOf }: Props) {
  const words = useMessages()
  const unit = rows[0]?.unit ?? 'count'
  const tops = rows.flatMap((row) => [row.p95 ?? 0, centralValueOf(row) ?? 0])
  const values = [...tops, ...dots.map(({ value }) => value)].filter((value) => value > 0)
  const scale = scaleOf(values)
  const field = chartLayout(width, HEIGHT_PX, 0, 1, 1)
  const y = (value: number | null): number => field.y(Math.min(1, scale.at(value ?? 0)))
  const positions = axisPositionsOf(plan.across.values)
  const across = plan.across.values.length
  const lines = plan.lines?.values ?? [null]
  /** With a single x value the series would overlap, so they are placed side by side. */
  const offsetOf = (line: number): number => (across === 1 ? (line - (lines.length - 1) / 2) * SERIES_GAP : 0)
  const x = (at: number, line: number): number => field.x((positions[at] ?? 0) + offsetOf(line))
  return (
    // The img role cannot contain links, so the chart is a group when it shows runs.
    <svg
      className="chart measure-chart"
      width={width}
      height={HEIGHT_PX}
      role={dots.length > 0 ? 'group' : 'img'}
      aria-label={label}
    >
      {isWide(values) && (
        <text className="tick" x={field.left + 6} y={field.top + 12}>
          {words.measure.logarithmic}
        </text>
      )}
      {scale.steps.map((value) => (
        <g key={value}>
          <line className="grid" x1={field.left} x2={field.right} y1={y(value)} y2={y(value)} />
          <text className="tick y" x={field.left - 6} y={y(value) + 4}>
            {words.format.brief(unit === 'ms' ? value / 1000 : value)}
          </text>
        </g>
      ))}
      {plan.across.values.map((value, at) => (
        <text key={String(value)} className="tick x" x={field.x(positions[at] ?? 0)} y={field.bottom + 16}>
          {axisValueLabel(plan.across.name, value, plan, words)}
        </text>
      ))}
      {lines.map((_, at) => {
        const own = rows
          .slice(at * across, (at + 1) * across)
          .map((row, i) => ({ ...row, x: x(i, at) }))
          .filter(({ p50 }) => p50 !== null)
        const lower = own.map((row) => `${row.x},${y(row.p05)}`)
        const middle = own.map((row) => `${row.x},${y(centralValueOf(row))}`)
        const theory = expected
          .slice(at * across, (at + 1) * across)
          .flatMap((mean, i) => (mean === null ? [] : [`${x(i, at)},${y(mean)}`]))
        const upper = own.map((row) => `${row.x},${y(row.p95)}`)
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a series is identified by its index.
          <g key={at} className={`series ${seriesClass(at)}`}>
            <polygon className="series-band" points={[...upper, ...lower.reverse()].join(' ')} />
            <polyline className="series-line" points={middle.join(' ')} />
            <polyline className="series-theory" points={theory.join(' ')} />
            {across === 1 &&
              own.map((row) => (
                <line
                  key={row.x}
                  className="series-line"
                  x1={row.x}
                  x2={row.x}
                  y1={y(row.p05)}
                  y2={y(row.p95)}
                />
              ))}
            {own.map((row) => (
              <SeriesMarker key={row.x} series={at} x={row.x} y={y(centralValueOf(row))} />
            ))}
          </g>
        )
      })}
      {dots.map((dot) => (
        <DotLink
          key={`${dot.cell}/${dot.trial}`}
          series={Math.floor(dot.cell / across)}
          x={x(dot.cell % across, Math.floor(dot.cell / across))}
          y={y(dot.value)}
          findAddress={() => addressOf(dot)}
        />
      ))}
    </svg>
  )
}

interface DotLinkProps {
  readonly series: number
  readonly x: number
  readonly y: number
  findAddress(): string
}

/**
 * A marker that links to one run; the table offers links for the keyboard. There are many, so the URL is
 * built on hover.
 */
function DotLink({ series, x, y, findAddress }: DotLinkProps) {
  const { measure } = useMessages()
  const [address, setAddress] = useState<string>()
  const point = (): void => setAddress(findAddress())
  return (
    <a
      className={`dot ${seriesClass(series)}`}
      href={address}
      target="_blank"
      rel="noreferrer"
      tabIndex={-1}
      onPointerEnter={point}
      // A fast click can arrive before pointerenter is handled.
      onPointerDown={point}
    >
      <title>{measure.openRun}</title>
      <SeriesMarker series={series} x={x} y={y} scale={0.7} />
    </a>
  )
}

interface SweepLegendProps {
  readonly plan: SweepPlan
  /** The theory drawn next to the measurements, or null. */
  readonly theory: TheoryName | null
  /** The logarithmic fit of each series, drawn where there is no theory. */
  readonly growth: readonly (LogFit | null)[]
}

/** The chart's legend. */
export function SweepLegend({ plan, theory, growth }: SweepLegendProps) {
  const words = useMessages()
  const { lines } = plan
  const [grows] = growth.filter((one) => one !== null)
  const dotted = theory
    ? words.measure.theoryLine[theory]
    : grows && words.measure.growth(lines === null ? grows : null)
  if (lines === null && !dotted) return null
  return (
    <ul className="measure-lines" aria-label={lines ? axisLabel(lines.name, words) : words.measure.key}>
      {lines && <li>{axisLabel(lines.name, words)}:</li>}
      {(lines?.values ?? [null]).map((value, at) => (
        <li key={String(value)} className={seriesClass(at)}>
          <svg width="34" height="16" aria-hidden="true">
            <path className="series-line" d="M1 8h32" />
            <SeriesMarker series={at} x={17} y={8} />
          </svg>
          {lines && value !== null ? axisValueLabel(lines.name, value, plan, words) : words.measure.measured}
        </li>
      ))}
      {dotted && (
        <li>
          <svg width="34" height="16" aria-hidden="true">
            <path className="series-theory" d="M2 8h32" />
          </svg>
          {dotted}
        </li>
      )}
    </ul>
  )
}
