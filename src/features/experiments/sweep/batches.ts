/** Splits a sweep into batches for the page's workers, and collects their trials into blocks. */
import type { MessageStorm } from '../../../sim/core/user-code/message-storm.ts'
import {
  type BlockResult,
  blocksInCell,
  missingOutcomes,
  type Outcomes,
  TRIALS_PER_BLOCK,
  toBlockResult,
} from './block.ts'
import type { SweepPlan } from './plan.ts'

export interface TrialCollector {
  /** The number of trials collected. */
  readonly count: number
  /** Returns the number of trials per cell that are left to run. */
  missing(): readonly number[]
  /** False for a trial that lacks the newer outcomes. It is kept until running it again has added them. */
  has(cell: number, trial: number): boolean
  add(cell: number, trial: number, outcomes: Outcomes): void
  /** Returns the blocks begun so far, each up to its first missing trial. */
  found(): readonly BlockResult[]
}

/** Creates a collector for a plan's trials, starting from earlier results. */
export function createTrialCollector(plan: SweepPlan, before: readonly BlockResult[] = []): TrialCollector {
  const cells = plan.cells.map(() => new Map<number, Outcomes>())
  const names = Object.keys(plan.measure.outcomes)
  const complete = plan.cells.map(() => new Set<number>())
  for (const result of before) {
    const { cell, block, values } = result
    const measured = names.filter((name) => values[name])
    const isComplete = missingOutcomes(plan, [result]).length === 0
    for (let at = 0; at < (values[names[0] ?? '']?.length ?? 0); at++) {
      const trial = block * TRIALS_PER_BLOCK + at
      cells[cell]?.set(trial, Object.fromEntries(measured.map((name) => [name, values[name]?.[at] ?? null])))
      if (isComplete) complete[cell]?.add(trial)
    }
  }
  /** Cached by cell and block, because the results of a long plan are read several times a second. */
  const cache: (BlockResult | undefined)[][] = plan.cells.map(() => [])
  const trialsOf = (cell: number, block: number): readonly Outcomes[] => {
    const collected: Outcomes[] = []
    for (let at = 0; at < TRIALS_PER_BLOCK; at++) {
      const one = cells[cell]?.get(block * TRIALS_PER_BLOCK + at)
      if (one === undefined) break
      collected.push(one)
    }
    return collected
  }
  const blockOf = (cell: number, block: number): BlockResult | null => {
    const collected = trialsOf(cell, block)
    return collected.length === 0 ? null : toBlockResult(plan, { cell, block }, collected)
  }
  return {
    get count() {
      return cells.reduce((sum, { size }) => sum + size, 0)
    },
    missing: () => complete.map(({ size }) => plan.trials - size),
    has: (cell, trial) => complete[cell]?.has(trial) ?? false,
    add(cell, trial, outcomes) {
      cells[cell]?.set(trial, outcomes)
      complete[cell]?.add(trial)
      delete cache[cell]?.[Math.floor(trial / TRIALS_PER_BLOCK)]
    },
    found: () =>
      Array.from({ length: blocksInCell(plan) }, (_, block) => block).flatMap((block) =>
        cache.flatMap((blocks, cell) => {
          const one = blocks[block] ?? blockOf(cell, block)
          if (one === null) return []
          blocks[block] = one
          return [one]
        }),
      ),
  }
}

// Orders trials for the page: one per cell, then two more per cell, then blocks. The whole chart appears
// early and gains precision evenly.

/** A batch of consecutive trials of one cell. */
export interface TrialBatch {
  readonly cell: number
  readonly first: number
  readonly trials: number
}

/** A task for a worker: the plan's JSON, which it parses once, and a batch to run. */
interface BatchTask extends TrialBatch {
  readonly text: string
  /** The size of the pool, if the memory guard is on. */
  readonly guardedThreads: number | undefined
}

/** What a worker posts after each trial. */
export interface TrialResult {
  readonly cell: number
  readonly trial: number
  readonly outcomes: Outcomes
  readonly tookMs: number
}

/** The worker sends each `TrialResult` as an event. A storm ends the batch. */
export type SweepCalls = { run(task: BatchTask): { readonly storm: MessageStorm | null } }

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
