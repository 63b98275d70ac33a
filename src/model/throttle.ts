/**
 * Throttles re-rendering. A playing run changes on every frame, but text is updated only a few times a second
 * so that it does not slow the animation.
 */
import type { Session } from '../session/session.ts'
import { createCounter, type Watched } from '../session/store.ts'
import { perObject } from '../sim/core/per-object.ts'
import { addPainter, requestPaint } from '../ui/painters.ts'

const INTERVAL_MS = 125
/** Large clusters refresh less often, because their tables are long. */
const LARGE_INTERVAL_MS = 300
const MANY_NODES = 32
/**
 * The fewest animation frames between two updates. On a slow machine the interval alone is only a frame or
 * two, and updating text that often would leave no time for the animation.
 */
const MIN_FRAMES = 7

/** Returns `run.changes`, throttled. All components share it, so they show the same moment. */
export const throttledChanges = perObject(createThrottle)

/**
 * Creates the throttled counter. It is incremented from a paint callback, because the run's frame is only
 * guaranteed to match the cursor at the time of drawing.
 */
function createThrottle(run: Session): Watched<number> {
  const throttled = createCounter()
  let removePainter: (() => void) | null = null
  let hasJustChanged = false
  let frames = MIN_FRAMES
  let lastMs = Number.NEGATIVE_INFINITY

  const flush = (): void => {
    const { controls, simulation, store } = run
    const isBusy = hasJustChanged || controls.store.get().playing || simulation?.player.store.get().computing
    hasJustChanged = false
    const intervalMs = store.get().scenario.nodes > MANY_NODES ? LARGE_INTERVAL_MS : INTERVAL_MS
    const nowMs = performance.now()
    frames++
    if (isBusy && (nowMs - lastMs < intervalMs || frames < MIN_FRAMES)) {
      requestPaint()
      return
    }
    lastMs = nowMs
    frames = 0
    removePainter?.()
    removePainter = null
    throttled.increment()
  }
  run.changes.watch(() => {
    hasJustChanged = true
    removePainter ??= addPainter(flush)
  })
  return throttled
}
