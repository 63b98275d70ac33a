import { expect, test } from 'vitest'
import { blocksOf } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { asCsv, asJson, comparableRow, sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { runSweepBlock } from '../../../../src/features/experiments/sweep/task.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

/** Returns the rows of a sweep in which every run took three rounds. */
function rowsOf(across: object) {
  const plan = readPlan({ measure: 'spreading', scenario: { nodes: 3 }, across, trials: 2 }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const found = blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block))
  return sweepRows(
    plan.value,
    found.map((one) => ({ ...one, values: { allKnow: [3, 3] } })),
    ['allKnow'],
  )
}

test('rounds of different lengths are compared as times', () => {
  const rows = rowsOf({ name: 'roundMs', values: [250, 1000] })
  expect(rows.map(comparableRow)).toMatchObject([
    { unit: 'ms', mean: 750, p50: 750 },
    { unit: 'ms', mean: 3000, p50: 3000 },
  ])
  expect(JSON.parse(asJson(rows, '{}')).rows[1]).toMatchObject({
    unit: 'rounds',
    mean: 3,
    roundMs: 1000,
    ms: { mean: 3000 },
  })
  expect(asCsv(rows, '{}')).toMatch(/\n,1000,allKnow,rounds,2,2,3,.*\n,1000,allKnow,ms,2,2,3000,/)
})

test('rounds of one length stay rounds', () => {
  const rows = rowsOf({ name: 'fanout', values: [1, 2] })
  expect(rows.map(comparableRow)).toMatchObject([
    { unit: 'rounds', mean: 3 },
    { unit: 'rounds', mean: 3 },
  ])
  expect(asJson(rows, '{}')).not.toContain('roundMs')
})
