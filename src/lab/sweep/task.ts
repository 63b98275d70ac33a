import { CROWD_REGISTRY } from '../../fleet/registry.ts'
import { type Found, foundIn, type Outcomes, TRIALS_A_BLOCK, type TrialBlock, trialOf } from './block.ts'
import { FINDING } from './finding/registry.ts'
import { readPlan, type SweepPlan } from './plan.ts'

/** What a thread is given: a plan as text, which it reads once, and a block of it. */
export interface SweepTask extends TrialBlock {
  readonly text: string
}

let last: { readonly text: string; readonly plan: SweepPlan } | null = null

/** What a thread does with it. */
export function tryInThread({ text, ...block }: SweepTask): Found {
  return tryBlock(planInThread(text), block)
}

/** The plan that a thread was given as text. */
export function planInThread(text: string): SweepPlan {
  if (last?.text !== text) {
    const plan = readPlan(JSON.parse(text), CROWD_REGISTRY)
    if (!plan.ok) throw new Error(`the plan is no plan: ${plan.problem.code}`)
    last = { text, plan: plan.value }
  }
  return last.plan
}

/** Makes one trial of a cell, counted from 0. */
export function tryOne(plan: SweepPlan, cell: number, trial: number): Outcomes {
  const find = FINDING[plan.measure.name]
  if (find === undefined) throw new Error(`nobody knows how to measure ${plan.measure.name}`)
  return find(trialOf(plan, cell, trial))
}

/** Makes the trials of a block. */
export function tryBlock(plan: SweepPlan, { cell, block }: TrialBlock): Found {
  const first = block * TRIALS_A_BLOCK
  const trials = Math.min(TRIALS_A_BLOCK, plan.trials - first)
  const found = Array.from({ length: trials }, (_, i) => tryOne(plan, cell, first + i))
  return foundIn(plan, { cell, block }, found)
}
