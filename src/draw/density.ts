/** A higher pixel ratio lowers the frame rate for no visible gain. */
const MAX_PIXEL_RATIO = 2

/** Returns the device pixel ratio to draw at. */
export function pixelRatio(): number {
  return Math.min(devicePixelRatio, MAX_PIXEL_RATIO)
}

/**
 * Calls `changed` when the pixel ratio changes (zoom, or a move to another screen). Polls once per frame,
 * because no event reports this in every browser. Returns a function that stops watching.
 */
export function watchPixelRatio(changed: () => void): () => void {
  let last = devicePixelRatio
  const poll = (): void => {
    frame = requestAnimationFrame(poll)
    if (last === devicePixelRatio) return
    last = devicePixelRatio
    changed()
  }
  let frame = requestAnimationFrame(poll)
  return () => cancelAnimationFrame(frame)
}
