/**
 * Orders trials for the page: one per cell, then two more per cell, then blocks. The whole chart appears
 * early and gains precision evenly.
 */
import { type Outcomes, TRIALS_PER_BLOCK } from './block.ts'
import type { SweepPlan } from './plan.ts'

/** A batch of consecutive trials of one cell. */
export interface TrialBatch {
  readonly cell: number
  readonly first: number
  readonly trials: number
}

/** A task for a worker: the plan's JSON, which it parses once, and a batch to run. */
export interface BatchTask extends TrialBatch {
  readonly text: string
}

/** What a worker posts after each trial. */
export interface TrialResult {
  readonly cell: number
  readonly trial: number
  readonly outcomes: Outcomes
  readonly tookMs: number
  /** Whether this was the last trial of its batch. */
  readonly isLast: boolean
}

/** The boundaries of each cell's first batches. Later batches end at block boundaries. */
const EARLY = [0, 1, 3]

/** Returns the batches that cover the missing trials. `has` says which trials are done. */
export function pendingBatches(
  { trials, cells }: Pick<SweepPlan, 'trials' | 'cells'>,
  has: (cell: number, trial: number) => boolean,
): readonly TrialBatch[] {
  const whole = Array.from(
    { length: Math.ceil(trials / TRIALS_PER_BLOCK) },
    (_, block) => (block + 1) * TRIALS_PER_BLOCK,
  )
  const bounds = [...EARLY, ...whole].map((bound) => Math.min(bound, trials))
  return bounds.slice(1).flatMap((end, at) =>
    cells.flatMap((_, cell) => {
      let first = bounds[at] ?? 0
      while (first < end && has(cell, first)) first++
      return first < end ? [{ cell, first, trials: end - first }] : []
    }),
  )
}
