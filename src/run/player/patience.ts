/** Tracks whether work is taking long enough to show a busy indicator. */
export interface BusyTracker {
  /** Runs potentially slow work. */
  during<T>(work: () => Promise<T>): Promise<T>
  /** Whether the current work has exceeded the delay. */
  readonly isSlow: boolean
}

/** Shorter work shows no indicator. */
const BUSY_DELAY_MS = 200

/** `onIdle` is called when the outermost piece of work ends. */
export function createBusyTracker(onIdle: () => void): BusyTracker {
  let sinceMs: number | null = null
  return {
    get isSlow() {
      return sinceMs !== null && performance.now() - sinceMs > BUSY_DELAY_MS
    },
    async during(work) {
      const outermost = sinceMs === null
      sinceMs ??= performance.now()
      try {
        return await work()
      } finally {
        if (outermost) {
          sinceMs = null
          onIdle()
        }
      }
    },
  }
}
