import { blocksOf } from '../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../src/features/experiments/sweep/plan.ts'
import { runSweepBlock } from '../../src/features/experiments/sweep/task.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

export function planOf(raw: unknown) {
  const plan = readPlan(raw, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(JSON.stringify(plan.error))
  return plan.value
}

/** Runs all trials of a plan. */
export function sweep(raw: unknown) {
  const plan = planOf(raw)
  return { plan, found: blocksOf(plan).map((block) => runSweepBlock(plan, block)) }
}
