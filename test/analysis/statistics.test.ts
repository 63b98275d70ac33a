/** Checks that 90 % confidence intervals contain a known true value nine times in ten. */
import { expect, test } from 'vitest'
import { type ConfidenceInterval, intervalOfCounts } from '../../src/analysis/statistics.ts'
import { blocksOf } from '../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../src/features/experiments/sweep/plan.ts'
import { sweepRows } from '../../src/features/experiments/sweep/table.ts'
import { runSweepBlock } from '../../src/features/experiments/sweep/task.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { nightly, TIMEOUT_MS } from '../support/cases.ts'

/** The row of one outcome, under a plan with one cell. */
function measure(raw: object, seed: number, outcome: string) {
  const plan = readPlan({ ...raw, seed }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const found = blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block))
  return sweepRows(plan.value, found, [outcome])[0]
}

const holds = ({ low, high }: ConfidenceInterval, truth: number): boolean => low <= truth && truth <= high

/** The share of 100 seeds whose interval contains the truth. */
function shareOf(raw: object, outcome: string, truth: number): number {
  const seeds = Array.from({ length: 100 }, (_, seed) => seed)
  return seeds.filter((seed) => {
    const row = measure(raw, seed, outcome)
    return holds({ low: row?.low ?? Number.NaN, high: row?.high ?? Number.NaN }, truth)
  }).length
}

nightly(
  'of 200 plans with a known answer 90 ± 5 % have it in their interval',
  () => {
    // With two nodes and T_fail = 20, the survivor marks the other stale 21 ticks after the start of that
    // node's last round. The node dies 1 to 9 ticks after that start, or 10 if it dies just before beginning
    // another.
    const detection = {
      measure: 'noticing',
      trials: 30,
      across: { name: 'nodes', values: [2] },
      scenario: { params: { tFailMs: 500 } },
    }
    const detectionTicks = 21 - (1 + 10) / 2
    // With three nodes, the origin infects one; then both miss the third with probability 1/4 in each round.
    const spreading = {
      measure: 'spreading',
      trials: 60,
      across: { name: 'nodes', values: [3] },
      scenario: { params: { ticksPerRound: 2, latencyMinTicks: 1, latencyMaxTicks: 1 } },
    }
    const spreadRounds = 1 + 1 / (1 - 1 / 4)
    const shares = [
      shareOf(detection, 'allSuspicion', detectionTicks * 25),
      shareOf(spreading, 'allKnow', spreadRounds),
    ]
    const both = shares.reduce((sum, share) => sum + share, 0) / shares.length
    expect(both).toBeGreaterThanOrEqual(85)
    expect(both).toBeLessThanOrEqual(95)
  },
  TIMEOUT_MS,
)

/** Generates trials in which a burst of `size` events occurs once in `rarity` trials. */
function countsOf(seed: number, trials: number, rarity: number, size: number): number[] {
  const rng = createRng(seed, 0, 0, 'events')
  return Array.from({ length: trials }, () => (rng.below(rarity) === 0 ? size : 0))
}

test('intervals for rare events have the right coverage, also for bursts', () => {
  for (const size of [1, 12]) {
    const seeds = Array.from({ length: 400 }, (_, seed) => seed)
    const right = seeds.filter((seed) => holds(intervalOfCounts(countsOf(seed, 300, 20, size)), size / 20))
    expect(right.length / 4, `swarms of ${size}`).toBeGreaterThanOrEqual(85)
    expect(right.length / 4, `swarms of ${size}`).toBeLessThanOrEqual(97)
  }
})

test('an event seen in none of 100 trials has a rate below 3 in 100', () => {
  expect(intervalOfCounts(Array(100).fill(0))).toEqual({ low: 0, high: 0.03 })
})
