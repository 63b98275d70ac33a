interface FlightAnimation {
  readonly durationMs: number
  /** Paints one frame at a progress from 0 to 1. */
  paint(done: number): void
  land(): void
}

/** Runs an animation and calls `land` at its end. Returns a function that cancels it. */
export function animateFlight({ durationMs, paint, land }: FlightAnimation): () => void {
  let beganMs: number | null = null
  const next = (nowMs: number): void => {
    beganMs ??= nowMs
    const done = (nowMs - beganMs) / durationMs
    if (done < 1) {
      paint(done)
      frame = requestAnimationFrame(next)
    } else land()
  }
  let frame = requestAnimationFrame(next)
  return () => cancelAnimationFrame(frame)
}
