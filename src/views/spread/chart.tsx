/** A small SVG chart: linear scales, axes and grid lines. */
import './chart.css'
import type { ReactNode } from 'react'
import { axisTicks } from '../timeline/time-scale.ts'

/** A chart's plot area and scales. */
export interface ChartLayout {
  readonly width: number
  readonly height: number
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  readonly xFrom: number
  readonly xTo: number
  /** 0 for a chart without a y axis. */
  readonly yTo: number
  /** The font size relative to the default. */
  readonly scale: number
  x(value: number): number
  y(value: number): number
}

const MARGIN = { left: 40, right: 14, top: 14, bottom: 38 }

/** The width of a digit in an axis label. */
const DIGIT_PX = 6.5

/** Lays out a chart of the given size and domain. */
export function chartLayout(
  width: number,
  height: number,
  xFrom: number,
  xTo: number,
  yTo: number,
): ChartLayout {
  const scale = fontScale()
  const left = Math.max(MARGIN.left, DIGIT_PX * String(Math.floor(yTo)).length + 14) * scale
  const { top } = MARGIN
  const right = Math.max(left + 1, width - MARGIN.right * scale)
  const bottom = height - MARGIN.bottom * scale
  const perX = (right - left) / Math.max(xTo - xFrom, 1e-9)
  const perY = (bottom - top) / Math.max(yTo, 1e-9)
  return {
    width,
    height,
    left,
    right,
    top,
    bottom,
    xFrom,
    xTo,
    yTo,
    scale,
    x: (value) => roundPx(left + (value - xFrom) * perX),
    y: (value) => roundPx(bottom - value * perY),
  }
}

const DEFAULT_FONT_PX = 16

/** Returns the root font size relative to the default. It is larger in presentation mode. */
export function fontScale(): number {
  if (typeof document === 'undefined') return 1
  return Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / DEFAULT_FONT_PX
}

/** Rounds to a hundredth of a pixel. */
export function roundPx(px: number): number {
  return Math.round(px * 100) / 100
}

interface Props {
  readonly field: ChartLayout
  /** The chart's text alternative. */
  readonly label: string
  readonly xLabel: string
  readonly children: ReactNode
  number(value: number): string
}

/** Draws the axes and grid around `children`. */
export function Chart({ field, label, xLabel, children, number }: Props) {
  const { width, height, left, right, top, bottom, xFrom, xTo, yTo, scale } = field
  return (
    <svg className="chart" width={width} height={height} role="img" aria-label={label}>
      {(yTo === 0 ? [] : axisTicks(yTo, bottom - top, 36 * scale)).map((value) => (
        <g key={value}>
          <line className="grid" x1={left} x2={right} y1={field.y(value)} y2={field.y(value)} />
          <text className="tick y" x={left - 6} y={field.y(value) + 4 * scale}>
            {number(value)}
          </text>
        </g>
      ))}
      {axisTicks(xTo - xFrom, right - left, 48 * scale, xFrom).map((value) => (
        <text key={value} className="tick x" x={field.x(value)} y={bottom + 16 * scale}>
          {number(value)}
        </text>
      ))}
      <text className="axis-label" x={right} y={bottom + 34 * scale}>
        {xLabel}
      </text>
      {children}
    </svg>
  )
}
