/** Runs a sweep's trials and blocks inside a worker thread. */
import { LARGE_CLUSTER_REGISTRY } from '../../../sim/engine/registry.ts'
import {
  type BlockResult,
  type Outcomes,
  prepareTrial,
  TRIALS_PER_BLOCK,
  type TrialBlock,
  toBlockResult,
} from './block.ts'
import { readPlan, type SweepPlan } from './plan.ts'
import { TRIAL_RUNNERS } from './run-trial.ts'

/** A task for a worker thread: the plan's JSON, which it parses once, and a block to run. */
export interface SweepTask extends TrialBlock {
  readonly text: string
}

let last: { readonly text: string; readonly plan: SweepPlan } | null = null

/** Runs a task in a worker thread. */
export function runSweepTask({ text, ...block }: SweepTask): BlockResult {
  return runSweepBlock(parsePlanCached(text), block)
}

/** Parses a plan's JSON, caching the last result. */
export function parsePlanCached(text: string): SweepPlan {
  if (last?.text !== text) {
    const plan = readPlan(JSON.parse(text), LARGE_CLUSTER_REGISTRY)
    if (!plan.ok) throw new Error(`invalid plan: ${plan.error.code}`)
    last = { text, plan: plan.value }
  }
  return last.plan
}

/** Runs one trial of a cell, counted from 0. */
export function runSweepTrial(plan: SweepPlan, cell: number, trial: number): Outcomes {
  const find = TRIAL_RUNNERS[plan.measure.name]
  if (find === undefined) throw new Error(`no implementation for the measure ${plan.measure.name}`)
  return find(prepareTrial(plan, cell, trial))
}

/** Runs the trials of a block. */
export function runSweepBlock(plan: SweepPlan, { cell, block }: TrialBlock): BlockResult {
  const first = block * TRIALS_PER_BLOCK
  const trials = Math.min(TRIALS_PER_BLOCK, plan.trials - first)
  const found = Array.from({ length: trials }, (_, i) => runSweepTrial(plan, cell, first + i))
  return toBlockResult(plan, { cell, block }, found)
}
