/**
 * Splits a sweep into blocks of a few trials in one cell. Each trial's RNG is keyed by the plan's seed and
 * the trial's number, so blocks are independent and can run anywhere, in any order.
 */

import { createRng } from '../../../sim/core/math/rng.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { isFigure, type SweepTrial } from './measure.ts'
import type { SweepPlan } from './plan.ts'

/** The number of trials that are run and reported together. */
export const TRIALS_PER_BLOCK = 10

export interface TrialBlock {
  readonly cell: number
  readonly block: number
}

/** The results of a block: one line of a results file. */
export interface BlockResult extends TrialBlock {
  readonly plan: string
  readonly rules: number
  /** The seed of its trials, if that is not the plan's. */
  readonly seed?: number
  /** For each outcome, the value of each trial in order. Null means it never happened. */
  readonly values: Readonly<Record<string, readonly (number | null)[]>>
}

/** The results of one trial, by outcome. Null means it never happened. */
export type Outcomes = Readonly<Record<string, number | null>>

/** Combines the trials of a block into its result. */
export function toBlockResult(
  plan: SweepPlan,
  { cell, block }: TrialBlock,
  trials: readonly Outcomes[],
): BlockResult {
  const names = Object.keys(plan.measure.outcomes).filter(
    (name) => !isFigure(name) || trials.every((one) => name in one),
  )
  const values = Object.fromEntries(names.map((name) => [name, trials.map((one) => one[name] ?? null)]))
  const seed = seedOf(plan, cell)
  return { plan: plan.key, rules: RULES_EDITION, ...(seed !== plan.seed && { seed }), cell, block, values }
}

/** Returns one outcome of a cell, by trial number. Blocks arrive in any order, so there may be gaps. */
export function valuesByTrial(
  found: readonly BlockResult[],
  cell: number,
  outcome: string,
): readonly (number | null | undefined)[] {
  const byTrial: (number | null)[] = []
  for (const { block, values } of found.filter((one) => one.cell === cell))
    for (const [at, value] of (values[outcome] ?? []).entries())
      byTrial[block * TRIALS_PER_BLOCK + at] = value
  return byTrial
}

/** Returns the seed from which a cell's trials are drawn. A `seed` axis replaces the plan's. */
function seedOf(plan: SweepPlan, cell: number): number {
  return variesSeed(plan) ? (plan.cells[cell]?.scenario.seed ?? plan.seed) : plan.seed
}

function variesSeed({ across, lines }: SweepPlan): boolean {
  return across.name === 'seed' || lines?.name === 'seed'
}

/** Whether each block was drawn from its cell's seed. Releases up to 1.8.0 ignored a seed axis, and used the plan's. */
export function haveOwnSeeds(plan: SweepPlan, found: readonly BlockResult[]): boolean {
  return found.every(({ seed = plan.seed, cell }) => seed === seedOf(plan, cell))
}

/** Blocks that ignored a seed axis can make a table of their own, but cannot share one with blocks that followed it. */
export function withoutMixedSeeds(plan: SweepPlan, found: readonly BlockResult[]): readonly BlockResult[] {
  const isVaried = found.some(({ seed }) => seed !== undefined)
  return isVaried ? found.filter((block) => haveOwnSeeds(plan, [block])) : found
}

/** Returns the outcomes that an earlier version did not measure for some of the results. */
export function missingOutcomes({ measure }: SweepPlan, found: readonly BlockResult[]): readonly string[] {
  return Object.keys(measure.outcomes).filter(
    (name) => isFigure(name) && found.some(({ values }) => !values[name]),
  )
}

/** Returns the outcomes that all the results have. */
export function measuredOutcomes(plan: SweepPlan, found: readonly BlockResult[]): readonly string[] {
  const missing = missingOutcomes(plan, found)
  return Object.keys(plan.measure.outcomes).filter((name) => !missing.includes(name))
}

/** Whether this version would measure the same results, so that it can add to them. */
export function areCurrent(plan: SweepPlan, found: readonly BlockResult[]): boolean {
  return areRepeatable(plan, found) && missingOutcomes(plan, found).length === 0
}

/** Whether this version would run the same trials. */
export function areRepeatable(plan: SweepPlan, found: readonly BlockResult[]): boolean {
  return found.every(({ rules }) => rules === RULES_EDITION) && haveOwnSeeds(plan, found)
}

/** Returns the number of blocks per cell. */
export function blocksInCell({ trials }: Pick<SweepPlan, 'trials'>): number {
  return Math.ceil(trials / TRIALS_PER_BLOCK)
}

/**
 * Returns all blocks of a plan, or those of one shard (counted from 1). Blocks are dealt across cells too,
 * because cells differ in cost and may have fewer blocks than there are shards.
 */
export function blocksOf(
  plan: SweepPlan,
  { shard, shards } = { shard: 1, shards: 1 },
): readonly TrialBlock[] {
  const blocks = Array.from({ length: blocksInCell(plan) }, (_, block) => block)
  return blocks
    .flatMap((block) => plan.cells.map((_, cell) => ({ cell, block })))
    .filter(({ cell, block }) => (cell + block) % shards === shard - 1)
}

/**
 * Prepares a trial of a cell, counted from 0. Unless the seed is an axis, all cells use the same seeds (common
 * random numbers), which reduces the variance of their differences.
 */
export function prepareTrial(
  plan: SweepPlan,
  cell: number,
  number: number,
  seed = seedOf(plan, cell),
): SweepTrial {
  const target = plan.cells[cell]
  if (target === undefined) throw new Error(`the plan has no cell ${cell}`)
  const rng = createRng(seed, number, 0, 'trial')
  return plan.measure.prepare({ ...target.scenario, seed: rng.next() }, rng)
}
