/** A chart's series and their legend. Dashes and markers tell series apart without colour. */
import { area, curveLinear, curveStepAfter, line } from 'd3'
import type { CSSProperties } from 'react'
import { Names } from '../names.tsx'
import { oneDecimal } from '../round-off.ts'
import { WRONG_SIGN_PATH } from '../wrong-sign.tsx'
import type { ChartLayout } from './layout.ts'

export interface Point {
  readonly x: number
  readonly y: number
  /** An interval around `y`: the edges of a band, or a whisker on other marks. */
  readonly low?: number
  readonly high?: number
  /** Shown on hover and read out. Only points with a label can be reached by pointer and keyboard. */
  readonly label?: string
  /** Written above the point. */
  readonly text?: string | undefined
  /** The marker's size; 1 by default. */
  readonly size?: number
  readonly selected?: boolean
  onSelect?(): void
}

const DASHES = { solid: undefined, dashed: '7 4', dotted: '2 4', 'dash-dot': '10 3 2 3', short: '4 2' }

const MARKERS = {
  circle: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
  square: 'M-4-4h8v8h-8z',
  triangle: 'M0-5 5 4H-5z',
  diamond: 'M0-6 5 0 0 6-5 0z',
  wedge: 'M0 5 5-4H-5z',
  plus: 'M-5 0H5M0-5V5',
  cross: 'M-4-4 4 4M4-4-4 4',
  wrong: WRONG_SIGN_PATH,
  right: 'M-5 0-1 4M-1.5 4.5 5-5',
  tick: 'M0-7V7',
}

interface SeriesStyle {
  /** A colour token without its dashes, such as `live`. */
  readonly color: string
  readonly dash?: keyof typeof DASHES
  readonly marker?: keyof typeof MARKERS
}

export interface Series extends SeriesStyle {
  /** A bar covers x to x + 1. */
  readonly mark: 'line' | 'step' | 'band' | 'bars' | 'dots'
  readonly points: readonly Point[]
  /** The legend entry, if the series has one. */
  readonly name?: string | undefined
  readonly className?: string
}

const COLORS = ['live', 'alarm', 'ok', 'follow', 'ink', 'stale-text', 'removed-text']

/** Returns the style of the nth of several like series. When the colours repeat, the markers shift. */
export function seriesStyle(index: number): Required<SeriesStyle> {
  const dashes = Object.keys(DASHES) as (keyof typeof DASHES)[]
  const markers = Object.keys(MARKERS).filter((name) => name !== 'wrong') as (keyof typeof MARKERS)[]
  return {
    color: COLORS[index % COLORS.length] ?? 'ink',
    dash: dashes[index % dashes.length] ?? 'solid',
    marker: markers[(index + Math.floor(index / COLORS.length)) % COLORS.length] ?? 'circle',
  }
}

/** Returns a point's position in pixels. For a bar, that is the middle of its top. */
export function positionOf({ mark }: Series, point: Point, { x, y }: ChartLayout): [number, number] {
  return [oneDecimal(x(mark === 'bars' ? point.x + 0.5 : point.x)), oneDecimal(y(point.y))]
}

function colorOf({ color }: SeriesStyle): CSSProperties {
  return { '--series': `var(--${color})` } as CSSProperties
}

function markerClass({ marker }: SeriesStyle): string {
  return marker === 'wrong' ? 'marker solid' : 'marker'
}

/** Draws one series. */
export function SeriesMarks({ series, layout }: { readonly series: Series; readonly layout: ChartLayout }) {
  const { mark, points, marker, dash = 'solid', className } = series
  const x = (point: Point): number => oneDecimal(layout.x(point.x))
  const y = (point: Point): number => oneDecimal(layout.y(point.y))
  const low = (point: Point): number => oneDecimal(layout.y(point.low ?? point.y))
  const high = (point: Point): number => oneDecimal(layout.y(point.high ?? point.y))
  const bar = (point: Point): string => {
    const width = Math.max(1, oneDecimal(layout.x(point.x + 1) - x(point) - 1))
    return `M${x(point)},${layout.bottom}V${y(point)}h${width}V${layout.bottom}z`
  }
  const whiskers = mark === 'band' ? [] : points.filter((point) => low(point) !== high(point))
  return (
    <g className={className} style={colorOf(series)}>
      {mark === 'band' && <path className="band" d={area(x, low, high)(points) ?? ''} />}
      {mark === 'bars' && <path className="bars" d={points.map(bar).join('')} />}
      {(mark === 'line' || mark === 'step') && (
        <path
          className="line"
          strokeDasharray={DASHES[dash]}
          d={line(x, y).curve(mark === 'step' ? curveStepAfter : curveLinear)(points) ?? ''}
        />
      )}
      {whiskers.length > 0 && (
        <path className="whisker" d={whiskers.map((one) => `M${x(one)},${low(one)}V${high(one)}`).join('')} />
      )}
      {marker &&
        points.map((point, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a point is identified by its index.
          <g key={index} transform={`translate(${x(point)} ${y(point)})`}>
            {point.selected && <circle className="ring" r={13} />}
            <path
              className={markerClass(series)}
              d={MARKERS[marker]}
              transform={point.size ? `scale(${point.size})` : undefined}
            />
            {point.text && (
              <text className="point-text" y={-18}>
                {point.text}
              </text>
            )}
          </g>
        ))}
    </g>
  )
}

interface LegendProps {
  readonly series: readonly Series[]
  readonly title: string | undefined
}

/** Lists the series that have a name. */
export function Legend({ series, title }: LegendProps) {
  const named = series.filter(({ name }) => name)
  if (named.length === 0) return null
  return (
    <ul className="chart-legend">
      {title && <li>{title}:</li>}
      {named.map((one) => (
        <li key={one.name}>
          <svg width="32" height="16" style={colorOf(one)} aria-hidden="true">
            {(one.mark === 'band' || one.mark === 'bars') && (
              <rect className={one.mark} x="1" y="2" width="30" height="12" />
            )}
            {(one.mark === 'line' || one.mark === 'step') && (
              <path className="line" strokeDasharray={DASHES[one.dash ?? 'solid']} d="M1 8h30" />
            )}
            {one.marker &&
              // A line with ticks is an interval, which has one at each end.
              (one.mark === 'line' && one.marker === 'tick' ? [1, 31] : [16]).map((x) => (
                <path
                  key={x}
                  className={markerClass(one)}
                  d={MARKERS[one.marker ?? 'tick']}
                  transform={`translate(${x} 8)`}
                />
              ))}
          </svg>
          <span>
            <Names>{one.name ?? ''}</Names>
          </span>
        </li>
      ))}
    </ul>
  )
}
