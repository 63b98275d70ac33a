import { expect, test } from 'vitest'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { runSweepTrial } from '../../../../src/features/experiments/sweep/task.ts'
import { LARGE_CLUSTER_REGISTRY } from '../../../../src/sim/engine/registry.ts'

test('half of three nodes have an update once a second node has it, after one round', () => {
  const plan = readPlan(
    { measure: 'spreading', across: { name: 'nodes', values: [3] }, trials: 20 },
    LARGE_CLUSTER_REGISTRY,
  )
  if (!plan.ok) throw new Error(plan.error.code)
  const found = Array.from({ length: 20 }, (_, trial) => runSweepTrial(plan.value, 0, trial))
  expect(found.map(({ halfKnow }) => halfKnow)).toEqual(Array(20).fill(1))
  expect(Math.max(...found.map(({ allKnow }) => allKnow ?? 0))).toBeGreaterThan(1)
})
