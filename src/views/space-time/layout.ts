/**
 * The space-time diagram's viewport and layout: panning, zooming, and the scales from ticks and nodes to
 * pixels.
 */

import type { Run } from '../../session/session.ts'
import { msPerTick } from '../../session/twin/comparison.ts'
import type { Size } from '../../ui/draw/geometry.ts'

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

/** Converts a viewport to another run's ticks, which may have another length. */
export function convertViewport(viewport: DiagramViewport, from: Run, to: Run): DiagramViewport {
  const scale = msPerTick(from.store.get().scenario) / msPerTick(to.store.get().scenario)
  return scale === 1
    ? viewport
    : { ...viewport, fromTick: viewport.fromTick * scale, spanTicks: viewport.spanTicks * scale }
}

/** Returns the automatic viewport: it grows with the run, then scrolls by half a page at a time. */
export function followingViewport(
  cursorTick: number,
  horizonTick: number,
  ticksPerRound: number,
  width: number,
): DiagramViewport {
  const max = Math.max(MIN_ROUNDS, Math.floor(width / ROUND_PX / 2) * 2)
  const horizon = Math.ceil(horizonTick / ticksPerRound) + 1
  const span = Math.min(max, Math.max(MIN_ROUNDS, Math.ceil(horizon / GROWTH_ROUNDS) * GROWTH_ROUNDS))
  const page = Math.floor(cursorTick / ticksPerRound / (span / 2))
  const fromTick = (Math.max(0, page - 1) * span * ticksPerRound) / 2
  return { fromTick, spanTicks: span * ticksPerRound, scroll: 0, allLanes: false }
}

/** The approximate width of a round. */
const ROUND_PX = 58
const MIN_ROUNDS = 4
const GROWTH_ROUNDS = 4

/** The zoom factor of a key press or button click. */
export const ZOOM_STEP = 1.5

/** Zooms around a tick. A factor above 1 zooms in. */
export function zoomViewport(
  viewport: DiagramViewport,
  by: number,
  aroundTick: number,
  bounds: ViewportBounds,
): DiagramViewport {
  const min = bounds.ticksPerRound / 4
  const max = Math.max(bounds.ticksPerRound * MAX_ROUNDS, min)
  const spanTicks = Math.min(Math.max(viewport.spanTicks / by, min), max)
  const share = (aroundTick - viewport.fromTick) / viewport.spanTicks
  return clampViewport({ ...viewport, spanTicks, fromTick: aroundTick - share * spanTicks }, bounds)
}

/** Pans along the time axis and across the lanes. */
export function panViewport(
  viewport: DiagramViewport,
  byTicks: number,
  byPx: number,
  bounds: ViewportBounds,
): DiagramViewport {
  return clampViewport(
    { ...viewport, fromTick: viewport.fromTick + byTicks, scroll: viewport.scroll + byPx },
    bounds,
  )
}

/** Pans as little as possible to show a tick, with a margin. */
export function revealTick(viewport: DiagramViewport, tick: number, bounds: ViewportBounds): DiagramViewport {
  const margin = viewport.spanTicks * 0.06
  if (tick < viewport.fromTick + margin)
    return clampViewport({ ...viewport, fromTick: tick - margin }, bounds)
  if (tick > viewport.fromTick + viewport.spanTicks - margin)
    return clampViewport({ ...viewport, fromTick: tick + margin - viewport.spanTicks }, bounds)
  return viewport
}

export interface ViewportBounds {
  readonly ticksPerRound: number
  /** The end of the run so far. */
  readonly endTick: number
  readonly maxScroll: number
}

/** More rounds than this make the diagram illegible. */
const MAX_ROUNDS = 64

function clampViewport(
  viewport: DiagramViewport,
  { endTick, maxScroll, ticksPerRound }: ViewportBounds,
): DiagramViewport {
  const last = Math.max(0, endTick + ticksPerRound - viewport.spanTicks)
  return {
    ...viewport,
    fromTick: Math.min(Math.max(0, viewport.fromTick), last),
    scroll: Math.min(Math.max(0, viewport.scroll), maxScroll),
  }
}
