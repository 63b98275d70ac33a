import type { Run } from '../run/run.ts'
import { paintAll } from '../ui/painters.ts'
import { REDUCED_MOTION } from '../ui/use-media.ts'

/** Starts the page's only animation loop. Each frame advances the run and then calls every painter. */
export function startDrawing(run: Run): void {
  const reducedMotion = matchMedia(REDUCED_MOTION)
  let lastMs = performance.now()
  const drawFrame = (nowMs: number): void => {
    // Request the next frame first, so that a painter that throws does not stop the loop.
    requestAnimationFrame(drawFrame)
    run.player.draw(Math.max(0, nowMs - lastMs), !reducedMotion.matches)
    lastMs = nowMs
    paintAll()
  }
  requestAnimationFrame(drawFrame)
}
