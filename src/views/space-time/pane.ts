/** Pans and zooms the diagram's viewport, by following the cursor or by hand. */

import type { Run } from '../../run/run.ts'
import { msPerTick } from '../../run/twin/difference.ts'
import type { Pane } from './plane.ts'

/** Converts a viewport to another run's ticks, which may have another length. */
export function inTicksOf(viewport: Pane, from: Run, to: Run): Pane {
  const scale = msPerTick(from.store.get().scenario) / msPerTick(to.store.get().scenario)
  return scale === 1
    ? viewport
    : { ...viewport, fromTick: viewport.fromTick * scale, spanTicks: viewport.spanTicks * scale }
}

/** Returns the automatic viewport: it grows with the run, then scrolls by half a page at a time. */
export function followingPane(
  cursorTick: number,
  horizonTick: number,
  ticksPerRound: number,
  width: number,
): Pane {
  const max = Math.max(LEAST_ROUNDS, Math.floor(width / ROUND_PX / 2) * 2)
  const horizon = Math.ceil(horizonTick / ticksPerRound) + 1
  const span = Math.min(max, Math.max(LEAST_ROUNDS, Math.ceil(horizon / GROWTH_ROUNDS) * GROWTH_ROUNDS))
  const page = Math.floor(cursorTick / ticksPerRound / (span / 2))
  const fromTick = (Math.max(0, page - 1) * span * ticksPerRound) / 2
  return { fromTick, spanTicks: span * ticksPerRound, scroll: 0, allLanes: false }
}

/** The approximate width of a round. */
const ROUND_PX = 58
const LEAST_ROUNDS = 4
const GROWTH_ROUNDS = 4

/** The zoom factor of a key press or button click. */
export const ZOOM_STEP = 1.5

/** Zooms around a tick. A factor above 1 zooms in. */
export function zoomed(viewport: Pane, by: number, aroundTick: number, bounds: PaneBounds): Pane {
  const min = bounds.ticksPerRound / 4
  const max = Math.max(bounds.ticksPerRound * MOST_ROUNDS, min)
  const spanTicks = Math.min(Math.max(viewport.spanTicks / by, min), max)
  const share = (aroundTick - viewport.fromTick) / viewport.spanTicks
  return clampViewport({ ...viewport, spanTicks, fromTick: aroundTick - share * spanTicks }, bounds)
}

/** Pans along the time axis and across the lanes. */
export function panned(viewport: Pane, byTicks: number, byPx: number, bounds: PaneBounds): Pane {
  return clampViewport(
    { ...viewport, fromTick: viewport.fromTick + byTicks, scroll: viewport.scroll + byPx },
    bounds,
  )
}

/** Pans as little as possible to show a tick, with a margin. */
export function screen(viewport: Pane, tick: number, bounds: PaneBounds): Pane {
  const margin = viewport.spanTicks * 0.06
  if (tick < viewport.fromTick + margin)
    return clampViewport({ ...viewport, fromTick: tick - margin }, bounds)
  if (tick > viewport.fromTick + viewport.spanTicks - margin)
    return clampViewport({ ...viewport, fromTick: tick + margin - viewport.spanTicks }, bounds)
  return viewport
}

export interface PaneBounds {
  readonly ticksPerRound: number
  /** The end of the run so far. */
  readonly endTick: number
  readonly maxScroll: number
}

/** More rounds than this make the diagram illegible. */
const MOST_ROUNDS = 64

function clampViewport(viewport: Pane, { endTick, maxScroll, ticksPerRound }: PaneBounds): Pane {
  const last = Math.max(0, endTick + ticksPerRound - viewport.spanTicks)
  return {
    ...viewport,
    fromTick: Math.min(Math.max(0, viewport.fromTick), last),
    scroll: Math.min(Math.max(0, viewport.scroll), maxScroll),
  }
}
