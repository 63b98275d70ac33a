/** Runs a sweep's trials and blocks inside a worker thread. */
import { CROWD_REGISTRY } from '../../fleet/registry.ts'
import { type Found, foundIn, type Outcomes, TRIALS_A_BLOCK, type TrialBlock, trialOf } from './block.ts'
import { FINDING } from './finding/registry.ts'
import { readPlan, type SweepPlan } from './plan.ts'

/** A task for a worker thread: the plan's JSON, which it parses once, and a block to run. */
export interface SweepTask extends TrialBlock {
  readonly text: string
}

let last: { readonly text: string; readonly plan: SweepPlan } | null = null

/** Runs a task in a worker thread. */
export function tryInThread({ text, ...block }: SweepTask): Found {
  return tryBlock(planInThread(text), block)
}

/** Parses a plan's JSON, caching the last result. */
export function planInThread(text: string): SweepPlan {
  if (last?.text !== text) {
    const plan = readPlan(JSON.parse(text), CROWD_REGISTRY)
    if (!plan.ok) throw new Error(`invalid plan: ${plan.problem.code}`)
    last = { text, plan: plan.value }
  }
  return last.plan
}

/** Runs one trial of a cell, counted from 0. */
export function tryOne(plan: SweepPlan, cell: number, trial: number): Outcomes {
  const find = FINDING[plan.measure.name]
  if (find === undefined) throw new Error(`no implementation for the measure ${plan.measure.name}`)
  return find(trialOf(plan, cell, trial))
}

/** Runs the trials of a block. */
export function tryBlock(plan: SweepPlan, { cell, block }: TrialBlock): Found {
  const first = block * TRIALS_A_BLOCK
  const trials = Math.min(TRIALS_A_BLOCK, plan.trials - first)
  const found = Array.from({ length: trials }, (_, i) => tryOne(plan, cell, first + i))
  return foundIn(plan, { cell, block }, found)
}
