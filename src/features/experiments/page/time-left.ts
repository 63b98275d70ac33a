/** Estimates the time left. Cells differ in cost, so each is estimated from its own trials. */
export interface TimeLeft {
  /** Records the duration of one trial. */
  record(cell: number, tookMs: number): void
  /** Returns the estimate, given each cell's missing trials; null before the first trial finishes. */
  leftMs(missing: readonly number[], threads: number): number | null
}

export function createTimeLeft(): TimeLeft {
  const byCell = new Map<number, { readonly count: number; readonly ms: number }>()
  return {
    record(cell, tookMs) {
      const { count, ms } = byCell.get(cell) ?? { count: 0, ms: 0 }
      byCell.set(cell, { count: count + 1, ms: ms + tookMs })
    },
    leftMs(missing, threads) {
      if (byCell.size === 0) return null
      const means = new Map([...byCell].map(([cell, { count, ms }]) => [cell, ms / count]))
      // Assume that an untried cell is as slow as the slowest.
      const longest = Math.max(...means.values())
      const all = missing.reduce((sum, trials, cell) => sum + trials * (means.get(cell) ?? longest), 0)
      return all / threads
    },
  }
}
