/** The space–time diagram's scales, from nodes and ticks to pixels. */

import type { TickRange } from '../../model/history.ts'
import { clamp, type Size } from '../../ui/draw/geometry.ts'
import { textWidth } from '../../ui/draw/pen.ts'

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
}

export interface LaneLayout extends LaneOptions {
  /** The plot area. */
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  readonly laneHeight: number
  readonly maxScroll: number
  /** The nodes whose lanes are in view. */
  readonly shown: ReadonlySet<number>
  yOf(node: number): number
}

export interface DiagramLayout extends LaneLayout, TickRange {
  xOf(tick: number): number
  tickAt(x: number): number
}

export const NAME_PX = 13
export const NAME_GAP_PX = 8
const MIN_GUTTER_PX = 46
const AXIS_PX = 30
const TOP_PX = 8
const RIGHT_PX = 10
const MAX_LANE_PX = 64

export function laneLayout(options: LaneOptions): LaneLayout {
  const { order, name, size, textScale } = options
  const widest = Math.max(0, ...order.map((node) => textWidth(name(node), NAME_PX, true)))
  const left = Math.max(MIN_GUTTER_PX, widest + NAME_GAP_PX) * textScale
  const right = Math.max(left + 1, size.width - RIGHT_PX)
  const height = Math.max(1, size.height - AXIS_PX * textScale - TOP_PX)
  const laneHeight = Math.min(MAX_LANE_PX, Math.max(options.minLaneHeight * textScale, height / order.length))
  const maxScroll = Math.max(0, laneHeight * order.length - height)
  const scroll = clamp(options.scroll, 0, maxScroll)
  const rows = new Map(order.map((node, row) => [node, row]))
  return {
    ...options,
    left,
    right,
    top: TOP_PX,
    bottom: TOP_PX + height,
    laneHeight,
    scroll,
    maxScroll,
    shown: new Set(
      order.slice(Math.floor(scroll / laneHeight), Math.floor((scroll + height) / laneHeight) + 1),
    ),
    yOf: (node) => TOP_PX + ((rows.get(node) ?? 0) + 0.5) * laneHeight - scroll,
  }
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
