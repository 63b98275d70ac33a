/** Collects trials that arrive in any order into the blocks that the command writes. */
import { type BlockResult, blocksInCell, type Outcomes, TRIALS_PER_BLOCK, toBlockResult } from './block.ts'
import type { SweepPlan } from './plan.ts'

export interface TrialCollector {
  /** The number of trials collected. */
  readonly count: number
  /** Returns the number of missing trials per cell. */
  missing(): readonly number[]
  has(cell: number, trial: number): boolean
  add(cell: number, trial: number, outcomes: Outcomes): void
  /** Returns the blocks begun so far, each up to its first missing trial. */
  found(): readonly BlockResult[]
}

/** Creates a collector for a plan's trials, starting from earlier results. */
export function createTrialCollector(plan: SweepPlan, before: readonly BlockResult[] = []): TrialCollector {
  const cells = plan.cells.map(() => new Map<number, Outcomes>())
  const names = Object.keys(plan.measure.outcomes)
  for (const { cell, block, values } of before)
    for (let at = 0; at < (values[names[0] ?? '']?.length ?? 0); at++)
      cells[cell]?.set(
        block * TRIALS_PER_BLOCK + at,
        Object.fromEntries(names.map((name) => [name, values[name]?.[at] ?? null])),
      )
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
    missing: () => cells.map(({ size }) => plan.trials - size),
    has: (cell, trial) => cells[cell]?.has(trial) ?? false,
    add(cell, trial, outcomes) {
      cells[cell]?.set(trial, outcomes)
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
