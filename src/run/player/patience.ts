/** Whether something takes so long that a person should be told. */
export interface Patience {
  /** Does what may take a while. */
  during<T>(work: () => Promise<T>): Promise<T>
  /** Whether it takes a while by now. */
  readonly isTried: boolean
}

/** Nobody is told of computing that takes less. */
const PATIENCE_MS = 200

/** Nothing is being done yet; `ended` is called when the last thing that might take a while is done. */
export function createPatience(ended: () => void): Patience {
  let sinceMs: number | null = null
  return {
    get isTried() {
      return sinceMs !== null && performance.now() - sinceMs > PATIENCE_MS
    },
    async during(work) {
      const outermost = sinceMs === null
      sinceMs ??= performance.now()
      try {
        return await work()
      } finally {
        if (outermost) {
          sinceMs = null
          ended()
        }
      }
    },
  }
}
