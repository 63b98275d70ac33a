/** Lays out a chart: its plot area, d3 scales and tick labels. */
import { range, type ScaleContinuousNumeric, scaleLinear, scaleLog } from 'd3'
import type { Format } from '../../locales/format.ts'
import { fontScale, widthInEms } from '../draw/text-width.ts'

export interface Axis {
  readonly domain: readonly [number, number]
  readonly title?: string | undefined
  readonly log?: boolean
  /** Extends the domain to round numbers. */
  readonly nice?: boolean
  /** Puts ticks at whole numbers only. */
  readonly integer?: boolean
  /** Labels times in ms or s, whichever suits the domain. */
  readonly unit?: 'ms' | undefined
  /** Multiplies values for the ticks, to show them in another unit. */
  readonly factor?: number
  /** Replaces the automatic ticks. */
  readonly ticks?: readonly number[]
  /** Space inside both ends of the axis, in pixels. */
  readonly inset?: number
  /** Space above the top of the y axis, in pixels. */
  readonly headroom?: number
  /** A word that the margin of the y axis must have room for, in bold. */
  readonly marginFor?: string
  format?(value: number): string
}

export interface ChartSpec {
  readonly width: number
  readonly height: number
  readonly x: Axis
  readonly y: Axis
}

interface Tick {
  readonly value: number
  readonly text: string
  /** 1 for a label that is moved down to avoid its neighbour. */
  readonly row: number
}

type Scale = ScaleContinuousNumeric<number, number>

export interface ChartLayout {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  /** The height of a line of text. */
  readonly linePx: number
  /** Both scales clamp, so nothing is drawn outside the plot area. */
  readonly x: Scale
  readonly y: Scale
  readonly xTicks: readonly Tick[]
  readonly yTicks: readonly Tick[]
}

const FONT_PX = 12
const LINE_PX = 16
const MIN_LEFT_PX = 40
const RIGHT_PX = 16
const TICK_SPACING_PX = { x: 64, y: 36 }

/** Fits the margins to the labels and the scales to the rest. */
export function layoutChart({ width, height, x: xAxis, y: yAxis }: ChartSpec, format: Format): ChartLayout {
  const zoom = fontScale()
  const linePx = LINE_PX * zoom
  const widthOf = (text: string): number => widthInEms(text) * FONT_PX * zoom
  const y = ticked(yAxis, (height - 3 * linePx) / (TICK_SPACING_PX.y * zoom), format)
  const wordPx = widthInEms(yAxis.marginFor ?? '', true) * FONT_PX * zoom + 8
  const left = Math.ceil(
    Math.max(MIN_LEFT_PX * zoom, wordPx, ...y.ticks.map(({ text }) => widthOf(text) + 10)),
  )
  const right = Math.max(left + 1, width - RIGHT_PX * zoom)
  const x = ticked(xAxis, (right - left) / (TICK_SPACING_PX.x * zoom), format)
  x.scale.range([left + (xAxis.inset ?? 0), right - (xAxis.inset ?? 0)])

  // Given ticks may name categories, so they get a second row before any is left out.
  const rowEnds = xAxis.ticks ? [-Infinity, -Infinity] : [-Infinity]
  const xTicks = x.ticks.flatMap((tick) => {
    const half = widthOf(tick.text) / 2 + 2
    const row = rowEnds.findIndex((end) => end <= x.scale(tick.value) - half)
    if (row < 0) return []
    rowEnds[row] = x.scale(tick.value) + half
    return [{ ...tick, row }]
  })
  const linesBelow = Math.max(0, ...xTicks.map(({ row }) => row + 1)) + (xAxis.title ? 1 : 0)
  const top = 12 + (yAxis.title ? linePx : 0)
  const bottom = height - 8 - linesBelow * linePx
  y.scale.range([bottom - (yAxis.inset ?? 0), top + (yAxis.inset ?? 0) + (yAxis.headroom ?? 0)])
  return { left, right, top, bottom, linePx, x: x.scale, y: y.scale, xTicks, yTicks: y.ticks }
}

/** Creates an axis's scale, still without a range, and about `count` labelled ticks. */
function ticked(axis: Axis, count: number, format: Format): { scale: Scale; ticks: readonly Tick[] } {
  const wanted = Math.max(2, Math.floor(count))
  const scale: Scale = axis.log ? scaleLog() : scaleLinear()
  scale.domain(axis.domain).clamp(true)
  if (axis.nice) scale.nice(wanted)
  const { factor = 1 } = axis
  const inUnits = scale.copy().domain(scale.domain().map((value) => value * factor))
  const values = axis.ticks ?? (axis.log ? logTicks(inUnits, wanted) : inUnits.ticks(wanted))
  const max = Math.max(...inUnits.domain())
  const duration = max < 1000 ? format.duration : format.exactSeconds
  const plain = axis.log || max < 0.01 || max >= 100_000 ? format.brief : format.number
  const label = axis.format ?? (axis.unit === 'ms' ? duration : plain)
  const shown = axis.integer ? values.filter(Number.isInteger) : values
  return { scale, ticks: shown.map((value) => ({ value: value / factor, text: label(value), row: 0 })) }
}

/** d3 returns up to nine ticks per decade, and blanks the labels of those that would not fit. */
function logTicks(scale: Scale, count: number): readonly number[] {
  const label = scale.tickFormat(count)
  return scale.ticks().filter((value) => label(value) !== '')
}

/** Returns a logarithmic axis around the values whose baseline, one decade below them, stands for zero. */
export function logAxisFromZero(values: readonly number[], label: (value: number) => string): Axis {
  const logs = values.filter((value) => value > 0).map(Math.log10)
  const [from, to] = [Math.floor(Math.min(...logs)) - 1, Math.ceil(Math.max(...logs))]
  const baseline = 10 ** from
  return {
    domain: [baseline, 10 ** to],
    log: true,
    ticks: range(from, to + 1).map((power) => 10 ** power),
    format: (value) => label(value === baseline ? 0 : value),
  }
}
