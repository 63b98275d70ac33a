/**
 * The parts of a sweep. A block is a few trials in one cell. Each trial has dice of its own, keyed by the plan's seed and the
 * trial's number, so that none needs another one, and blocks can be made anywhere and in any order.
 */

import { openDice } from '../../core/dice.ts'
import { RULES } from '../../core/digest.ts'
import type { SweepTrial } from './measure.ts'
import type { SweepPlan } from './plan.ts'

/** How many trials are made, and told, together. */
export const TRIALS_A_BLOCK = 10

export interface TrialBlock {
  readonly cell: number
  readonly block: number
}

/** What was found in a block: a line of a file, from which a table is made. */
export interface Found extends TrialBlock {
  readonly plan: string
  readonly rules: number
  /** By the measure's outcomes, for each trial in its turn; null is what never happened. */
  readonly values: Readonly<Record<string, readonly (number | null)[]>>
}

/** What one trial found, by the measure's outcomes; null is what never happened. */
export type Outcomes = Readonly<Record<string, number | null>>

/** What the trials of a block found, put together. */
export function foundIn(plan: SweepPlan, { cell, block }: TrialBlock, trials: readonly Outcomes[]): Found {
  const names = Object.keys(plan.measure.outcomes)
  const values = Object.fromEntries(names.map((name) => [name, trials.map((one) => one[name] ?? null)]))
  return { plan: plan.key, rules: RULES, cell, block, values }
}

/** How many blocks each cell has. */
export function blocksInCell({ trials }: Pick<SweepPlan, 'trials'>): number {
  return Math.ceil(trials / TRIALS_A_BLOCK)
}

/**
 * All blocks of a plan, or those of one of several machines: `shard` counts from 1. They are dealt across the cells too, for
 * these take unlike times, and may have fewer blocks than there are machines.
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

/** One trial of a cell, counted from 0. All cells are given the same dice, so that less than chance lies between two of them. */
export function trialOf(plan: SweepPlan, cell: number, number: number): SweepTrial {
  const place = plan.cells[cell]
  if (place === undefined) throw new Error(`the plan has no cell ${cell}`)
  const dice = openDice(plan.seed, number, 0, 'trial')
  return plan.measure.prepare({ ...place.scenario, seed: dice.next() }, dice)
}
