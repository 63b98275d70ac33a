/** The layout of the space-time diagram: time runs to the right, with one lane per node. */
import type { Size } from '../../draw/size.ts'

/** The visible part of the run. */
export interface DiagramViewport {
  readonly fromTick: number
  readonly spanTicks: number
  /** The vertical scroll offset, in pixels. */
  readonly scroll: number
  /** Whether to fit all lanes, however thin. */
  readonly allLanes: boolean
}

export interface DiagramLayout {
  readonly size: Size
  /** The plot area. */
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  readonly laneHeight: number
  /** The maximum scroll offset. */
  readonly maxScroll: number
  readonly firstLane: number
  readonly lastLane: number
  xOf(tick: number): number
  yOf(node: number): number
  tickAt(x: number): number
}

const GUTTER_PX = 46
const AXIS_PX = 30
const TOP_PX = 8
const RIGHT_PX = 10
/** The thinnest lane whose label is legible. */
const MIN_LANE_PX = 13
const MAX_LANE_PX = 64

/** Computes the scales and plot area for a viewport. */
export function diagramLayout(
  viewport: DiagramViewport,
  nodes: number,
  size: Size,
  textScale: number,
): DiagramLayout {
  const left = GUTTER_PX * textScale
  const right = Math.max(left + 1, size.width - RIGHT_PX)
  const top = TOP_PX
  const bottom = Math.max(top + 1, size.height - AXIS_PX * textScale)
  const fitting = (bottom - top) / nodes
  const minLaneHeight = viewport.allLanes ? 0 : MIN_LANE_PX * textScale
  const laneHeight = Math.min(MAX_LANE_PX, Math.max(minLaneHeight, fitting))
  const maxScroll = Math.max(0, laneHeight * nodes - (bottom - top))
  const scroll = Math.min(Math.max(0, viewport.scroll), maxScroll)
  const ticksPerPx = viewport.spanTicks / (right - left)
  return {
    size,
    left,
    right,
    top,
    bottom,
    laneHeight,
    maxScroll,
    firstLane: Math.max(0, Math.floor(scroll / laneHeight)),
    lastLane: Math.min(nodes - 1, Math.floor((scroll + bottom - top) / laneHeight)),
    xOf: (tick) => left + (tick - viewport.fromTick) / ticksPerPx,
    yOf: (node) => top + (node + 0.5) * laneHeight - scroll,
    tickAt: (x) => viewport.fromTick + (x - left) * ticksPerPx,
  }
}
