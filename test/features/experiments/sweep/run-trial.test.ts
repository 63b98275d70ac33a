import { expect, test } from 'vitest'
import { blocksOf } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { runSweepBlock, runSweepTrial } from '../../../../src/features/experiments/sweep/task.ts'
import { spreadTheory } from '../../../../src/sim/core/math/spread-theory.ts'
import { LARGE_CLUSTER_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { IS_FULL } from '../../../support/cases.ts'

const NODES = IS_FULL ? 32 : 16
const TRIALS = IS_FULL ? 40 : 10
/** The size of a timestamp in a list, in bytes. */
const ENTRY_BYTES = 8

test('the cost of an update in a large cluster is one full list per node and round', () => {
  const params = { ticksPerRound: 4, latencyMinTicks: 1, latencyMaxTicks: 1, tFailMs: 1e9, tCleanupMs: 2e9 }
  const raw = { measure: 'growing', scenario: { params }, across: { name: 'nodes', values: [NODES] } }
  const plan = readPlan({ ...raw, trials: TRIALS }, LARGE_CLUSTER_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const found = blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block))
  const rows = sweepRows(plan.value, found)
  const meanOf = (outcome: string): number => rows.find((row) => row.outcome === outcome)?.mean ?? Number.NaN
  const { mean, sd } = spreadTheory(NODES, 'push', 1)
  expect(Math.abs(meanOf('allKnow') - mean)).toBeLessThan((4 * sd) / Math.sqrt(TRIALS))
  expect(meanOf('messages')).toBeCloseTo(meanOf('allKnow'), 9)
  expect(meanOf('bytes')).toBeCloseTo(meanOf('allKnow') * NODES * ENTRY_BYTES, 6)
})

test('messages are still counted under a clock fault', () => {
  const scenario = { actions: [{ at: 0, kind: 'offset', node: 1, aheadMs: 10 }] }
  const raw = { measure: 'growing', scenario, across: { name: 'nodes', values: [4] }, trials: 1 }
  const plan = readPlan(raw, LARGE_CLUSTER_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const { allKnow, messages, bytes } = runSweepTrial(plan.value, 0, 0)
  expect(allKnow).toBeGreaterThan(0)
  expect(messages).toBe(Number(allKnow) * 4)
  expect(bytes).toBe(Number(messages) * 4 * ENTRY_BYTES)
})
