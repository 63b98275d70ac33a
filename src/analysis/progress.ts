/** Progress reporting for long experiments. */

/** Called during long work with the number of steps done so far and the total. */
export type OnProgress = (done: number, total: number) => void

/** Runs `count` trials in order and collects their results. */
export function runTrials<T>(count: number, trial: (index: number) => T, onProgress?: OnProgress): T[] {
  return Array.from({ length: count }, (_, index) => {
    const result = trial(index)
    onProgress?.(index + 1, count)
    return result
  })
}
