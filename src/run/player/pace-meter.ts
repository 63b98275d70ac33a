/** Measures the actual playback speed, which can fall behind with many nodes. */
export interface SpeedMeter {
  /** Records an animation frame: the elapsed time and the rounds advanced. */
  note(elapsedMs: number, rounds: number, requestedPerSecond: number): void
  /** Clears the measurement. */
  reset(): void
  /** The achieved rounds per second, to one decimal; null while playback keeps up. */
  readonly reachedPerSecond: number | null
}

/** The averaging window. */
const WINDOW_MS = 2000
/** A longer gap between frames, as in a hidden tab, says nothing about speed. */
const MAX_GAP_MS = 1000
/** A small shortfall is not reported. */
const MIN_SPEED_RATIO = 0.85

export function createSpeedMeter(): SpeedMeter {
  let elapsed = 0
  let moved = 0
  let requested = 0
  let reached: number | null = null
  const reset = (): void => {
    elapsed = moved = 0
    reached = null
  }
  return {
    get reachedPerSecond() {
      return reached
    },
    note(elapsedMs, rounds, requestedPerSecond) {
      if (elapsedMs > MAX_GAP_MS) return
      // A measurement at another requested speed does not apply.
      if (requestedPerSecond !== requested) reset()
      requested = requestedPerSecond
      elapsed += elapsedMs
      moved += rounds
      if (elapsed < WINDOW_MS) return
      const speed = (moved * 1000) / elapsed
      const behind = Number.isFinite(requestedPerSecond) && speed < requestedPerSecond * MIN_SPEED_RATIO
      reached = behind ? Math.round(speed * 10) / 10 : null
      elapsed = moved = 0
    },
    reset,
  }
}
