interface Flying {
  readonly durationMs: number
  /** Paints what is seen when so much is done, from 0 to 1. */
  paint(done: number): void
  land(): void
}

/** Lets something fly, and lands; the answer ends it before. */
export function fly({ durationMs, paint, land }: Flying): () => void {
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
