import { expect, test } from 'vitest'
import { createTrialCollector, pendingBatches } from '../../../../src/features/experiments/sweep/batches.ts'
import { blocksOf } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { asJson, sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { runSweepBlock, runSweepTrial } from '../../../../src/features/experiments/sweep/task.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

const planOf = (trials: number) => {
  const across = { name: 'nodes', values: [3, 4, 5] }
  const plan = readPlan({ measure: 'spreading', across, trials }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return plan.value
}

const trialsOf = (batches: ReturnType<typeof pendingBatches>) =>
  batches.flatMap(({ cell, first, trials }) =>
    Array.from({ length: trials }, (_, at) => ({ cell, trial: first + at })),
  )

const nothing = () => false

test('every cell gets a trial before any gets a second, and each trial runs once', () => {
  const plan = planOf(23)
  const batches = pendingBatches(plan, nothing)
  expect(batches.slice(0, 3)).toEqual([0, 1, 2].map((cell) => ({ cell, first: 0, trials: 1 })))
  const names = trialsOf(batches).map(({ cell, trial }) => `${cell} ${trial}`)
  expect(names).toHaveLength(69)
  expect(new Set(names).size).toBe(69)
  expect(trialsOf(pendingBatches(planOf(2), nothing))).toHaveLength(6)
})

test('trials collected in any order and across an interruption equal whole blocks', () => {
  const plan = planOf(23)
  const wanted = blocksOf(plan).map((block) => runSweepBlock(plan, block))
  const before = createTrialCollector(plan)
  const all = trialsOf(pendingBatches(plan, nothing))
  for (const { cell, trial } of all.slice(0, 20).reverse())
    before.add(cell, trial, runSweepTrial(plan, cell, trial))
  const after = createTrialCollector(plan, before.found())
  for (const { cell, trial } of trialsOf(pendingBatches(plan, after.has))) {
    after.add(cell, trial, runSweepTrial(plan, cell, trial))
    expect(after.found().flatMap(({ values }) => values.allKnow ?? []).length).toBeLessThanOrEqual(
      after.count,
    )
  }
  expect(after.missing()).toEqual([0, 0, 0])
  expect(after.count).toBe(69)
  expect(after.found()).toEqual(wanted)
  expect(asJson(sweepRows(plan, after.found()), '{}')).toBe(asJson(sweepRows(plan, wanted), '{}'))
})

test('earlier results are kept when more trials are requested', () => {
  const few = planOf(3)
  const more = planOf(12)
  const found = blocksOf(few).map((block) => runSweepBlock(few, block))
  const all = createTrialCollector(more, found)
  expect(all.count).toBe(9)
  const missing = trialsOf(pendingBatches(more, all.has))
  expect(missing).toHaveLength(27)
  for (const { cell, trial } of missing) all.add(cell, trial, runSweepTrial(more, cell, trial))
  expect(all.found()).toEqual(blocksOf(more).map((block) => runSweepBlock(more, block)))
})
