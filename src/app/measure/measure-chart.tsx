import './measure-chart.css'
import { useState } from 'react'
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import type { Row } from '../../lab/sweep/table.ts'
import { useLaterWords } from '../../ui/words.ts'
import { fieldOf } from '../../views/spread/chart.tsx'
import { type ChartScale, evenScale, placesOf, powerScale } from './places.ts'
import { SeriesSign, seriesClass } from './series.tsx'
import { placeInWords } from './value-words.ts'

/** A trial's own value, and where it belongs. */
export interface Dot {
  readonly cell: number
  readonly trial: number
  readonly value: number
}

interface Props {
  readonly plan: SweepPlan
  /** Of one outcome: for each cell what is known of it. */
  readonly rows: readonly Row[]
  readonly dots: readonly Dot[]
  /** By cell: what theory says; null where none holds. */
  readonly expected: readonly (number | null)[]
  readonly width: number
  /** What the chart says, in a sentence. */
  readonly label: string
  addressOf(dot: Dot): string
}

const HEIGHT_PX = 320
const STEPS = 5
/** Of the chart's width. */
const BESIDE = 0.09

/** Values of which one is so many times the other are told apart by their powers of ten. */
const WIDE = 100

/** Of a time the median is drawn. What is counted is often 0, or the same few whole numbers: there the mean shows the curve. */
export function middleOf({ unit, mean, p50 }: Row): number | null {
  return unit === 'ms' ? p50 : mean
}

function isWide(seen: readonly number[]): boolean {
  return seen.length > 1 && Math.max(...seen) / Math.min(...seen) >= WIDE
}

function scaleOf(seen: readonly number[]): ChartScale {
  return isWide(seen) ? powerScale(seen) : evenScale(seen.length > 0 ? Math.max(...seen) : 1, STEPS)
}

/** The middle of each line and the band in which nine runs in ten lie; each line has a sign and a dash of its own. */
export function MeasureChart({ plan, rows, dots, expected, width, label, addressOf }: Props) {
  const words = useLaterWords()
  const unit = rows[0]?.unit ?? 'count'
  const tops = rows.flatMap((row) => [row.p95 ?? 0, middleOf(row) ?? 0])
  const seen = [...tops, ...dots.map(({ value }) => value)].filter((value) => value > 0)
  const scale = scaleOf(seen)
  const field = fieldOf(width, HEIGHT_PX, 0, 1, 1)
  const y = (value: number | null): number => field.y(Math.min(1, scale.at(value ?? 0)))
  const places = placesOf(plan.across.values)
  const across = plan.across.values.length
  const lines = plan.lines?.values ?? [null]
  /** With one value alone the lines would be points upon each other, and so stand side by side. */
  const beside = (line: number): number => (across === 1 ? (line - (lines.length - 1) / 2) * BESIDE : 0)
  const x = (at: number, line: number): number => field.x((places[at] ?? 0) + beside(line))
  return (
    // A picture has nothing in it that one could choose; with the runs it is a group of links.
    <svg
      className="chart measure-chart"
      width={width}
      height={HEIGHT_PX}
      role={dots.length > 0 ? 'group' : 'img'}
      aria-label={label}
    >
      {isWide(seen) && (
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
        <text key={String(value)} className="tick x" x={field.x(places[at] ?? 0)} y={field.bottom + 16}>
          {placeInWords(plan.across.name, value, plan, words)}
        </text>
      ))}
      {lines.map((_, at) => {
        const own = rows
          .slice(at * across, (at + 1) * across)
          .map((row, i) => ({ ...row, x: x(i, at) }))
          .filter(({ p50 }) => p50 !== null)
        const lower = own.map((row) => `${row.x},${y(row.p05)}`)
        const middle = own.map((row) => `${row.x},${y(middleOf(row))}`)
        const theory = expected
          .slice(at * across, (at + 1) * across)
          .flatMap((mean, i) => (mean === null ? [] : [`${x(i, at)},${y(mean)}`]))
        const upper = own.map((row) => `${row.x},${y(row.p95)}`)
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is known by its place.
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
              <SeriesSign key={row.x} series={at} x={row.x} y={y(middleOf(row))} />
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
 * One run, with the sign of its line; a click opens it, and the table has the way for the keyboard. There are many, so only the
 * one pointed at has an address.
 */
function DotLink({ series, x, y, findAddress }: DotLinkProps) {
  const { measure } = useLaterWords()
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
      // Whoever is quick clicks before the page has heard of the pointer.
      onPointerDown={point}
    >
      <title>{measure.openRun}</title>
      <SeriesSign series={series} x={x} y={y} scale={0.7} />
    </a>
  )
}
