/** The space–time diagram's scales, from nodes and ticks to pixels. */

import type { KeyMark, Story, TickRange } from '../../model/history.ts'
import { clamp, type Size } from '../../ui/draw/geometry.ts'
import { textWidth, wrapText } from '../../ui/draw/pen.ts'

export interface LaneOptions {
  /** The nodes from top to bottom. */
  readonly order: readonly number[]
  name(node: number): string
  readonly size: Size
  readonly textScale: number
  /** Lanes that would be thinner scroll instead. */
  readonly minLaneHeight: number
  /** In pixels. */
  readonly scroll: number
  /** The nodes that stay in view however far the lanes are scrolled, most important first. */
  readonly pinned: readonly number[]
  /** The text above the lanes. */
  readonly key: string
  /** That text without the sentences about some marks. Missing if it has none. */
  readonly keyWithout?: (marks: readonly KeyMark[]) => string
  readonly hasBrackets: boolean
  /** A pair's lanes spread over the whole height. Its silence has an axis and a timeout to label instead. */
  readonly form: 'pair' | ReturnType<Story['form']>
  readonly faultRows: number
}

export interface LaneLayout extends LaneOptions {
  /** The plot area. */
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  readonly keyLines: readonly string[]
  readonly axisY: number
  readonly bracketY: number
  readonly laneHeight: number
  readonly maxScroll: number
  /** The nodes whose lanes are in view. */
  readonly shown: ReadonlySet<number>
  /** A lane that is out of view lies on the edge of the plot. */
  yOf(node: number): number
}

export interface DiagramLayout extends LaneLayout, TickRange {
  xOf(tick: number): number
  tickAt(x: number): number
}

export const NAME_PX = 13
export const NAME_GAP_PX = 8
export const KEY_PX = 12
export const KEY_LINE_PX = 15
export const FOOT_ROW_PX = 18
const SILENCE_LEFT_PX = 40
const SILENCE_RIGHT_PX = 60
const PAIR_MARGIN_PX = 26
const AXIS_PX = 20
const BRACKET_PX = 24
const RIGHT_PX = 6
const MAX_LANE_PX = 120
/** A line lies low in its lane, because its labels are above it. */
const LABEL_ROOM_PX = 16

/** Whether the picture is as low as in a lesson on a phone, where words must give way to it. */
export function isLow({ size, textScale }: Pick<LaneOptions, 'size' | 'textScale'>): boolean {
  return size.height < 240 * textScale
}

export function laneLayout(options: LaneOptions): LaneLayout {
  const { order, name, size, textScale, form } = options
  const hasLanes = form === 'lanes' || form === 'pair'
  const widest = Math.max(0, ...order.map((node) => textWidth(name(node), NAME_PX, true)))
  const left = (hasLanes ? widest + NAME_GAP_PX + 2 : SILENCE_LEFT_PX) * textScale
  const right = Math.max(left + 1, size.width - (hasLanes ? RIGHT_PX : SILENCE_RIGHT_PX * textScale))
  const keyLines = wrapText(options.key, KEY_PX * textScale, size.width)
  const bracketPx = options.hasBrackets ? BRACKET_PX : 4
  const headPx = hasLanes ? bracketPx : KEY_LINE_PX + 2
  const top = (keyLines.length * KEY_LINE_PX + headPx) * textScale
  const countsPx = isLow(options) ? FOOT_ROW_PX : 2 * FOOT_ROW_PX + 4
  const axisY = size.height - (AXIS_PX + (form === 'counted-silence' ? countsPx : 0)) * textScale
  const height = Math.max(1, axisY - options.faultRows * FOOT_ROW_PX * textScale - top)
  const count = clamp(Math.floor(height / (options.minLaneHeight * textScale)), 1, order.length)
  const margin = PAIR_MARGIN_PX * textScale
  const isSpread = form === 'pair' && count > 1 && height > (count + 1) * margin
  const laneHeight = isSpread
    ? (height - 2 * margin) / (count - 1)
    : Math.min(MAX_LANE_PX * textScale, height / count)
  const maxScroll = (order.length - count) * laneHeight
  const scroll = clamp(options.scroll, 0, maxScroll)
  const first = Math.round(scroll / laneHeight)
  const shown = lanesInView(options, first, count)
  const offset = isSpread
    ? margin
    : Math.max(laneHeight / 2, Math.min(LABEL_ROOM_PX * textScale, laneHeight * 0.85))
  const ys = new Map(order.map((node, row) => [node, row <= first ? top : top + height]))
  for (const [row, node] of shown.entries()) ys.set(node, top + row * laneHeight + offset)
  return {
    ...options,
    left,
    right,
    top,
    bottom: top + height,
    keyLines,
    axisY,
    bracketY: top - 4 * textScale,
    laneHeight,
    scroll,
    maxScroll,
    shown: new Set(shown),
    yOf: (node) => ys.get(node) ?? top,
  }
}

/** The pinned nodes take the place of others, and the rest scroll past them. */
function lanesInView({ order, pinned }: LaneOptions, first: number, count: number): number[] {
  const fixed = [...new Set(pinned)].slice(0, count - 1)
  const scrolled = order.filter((node) => !fixed.includes(node)).slice(first, first + count - fixed.length)
  const shown = new Set([...fixed, ...scrolled])
  return order.filter((node) => shown.has(node))
}

export function diagramLayout(lanes: LaneLayout, range: TickRange): DiagramLayout {
  const ticksPerPx = range.spanTicks / (lanes.right - lanes.left)
  return {
    ...lanes,
    ...range,
    xOf: (tick) => lanes.left + (tick - range.fromTick) / ticksPerPx,
    tickAt: (x) => range.fromTick + (x - lanes.left) * ticksPerPx,
  }
}
