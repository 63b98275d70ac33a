import { expect, test } from 'vitest'
import { expectedValuesOf } from '../../../../src/features/experiments/page/theory.ts'
import { blocksOf } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { runSweepBlock } from '../../../../src/features/experiments/sweep/task.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { IS_FULL, nightly, slowTest, TIMEOUT_MS } from '../../../support/cases.ts'

const expected = (raw: object, outcome = 'allKnow') => {
  const across = { name: 'nodes', values: [2, 3] }
  const plan = readPlan({ measure: 'spreading', across, ...raw }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return expectedValuesOf(plan.value, outcome)
}

test('theory gives the rounds to full spread where it applies, and otherwise the reason why not', () => {
  const { values, theory, mismatch } = expected({})
  // With three nodes, the first infects one, and then both miss the third with probability 1/4.
  expect(values).toEqual([1, expect.closeTo(1 + 1 / (1 - 1 / 4), 9)])
  expect([theory, mismatch]).toEqual(['spread', null])
  expect(expected({ scenario: { params: { stagger: true } } })).toEqual({
    values: [null, null],
    theory: null,
    mismatch: 'stagger',
    omitsStale: false,
  })
  expect(expected({ scenario: { actions: [{ at: 0, kind: 'loss', percent: 10 }] } }).mismatch).toBe(
    'disturbed',
  )
})

test.each([
  ['spreading', 'allKnow', 11.2],
  ['calm', 'bytes', 2048],
])('the theory of %s holds only where no member is marked stale', (measure, outcome, value) => {
  const across = { name: 'tFailMs', values: [2000, 5000, 30_000] }
  const { values, omitsStale } = expected({ measure, scenario: { nodes: 64 }, across }, outcome)
  expect(values).toEqual([null, expect.closeTo(value, 1), expect.closeTo(value, 1)])
  expect(omitsStale).toBe(true)
})

test('theory gives nothing for other outcomes', () => {
  const nothing = { values: [null, null], theory: null, mismatch: null, omitsStale: false }
  expect(expected({}, 'halfKnow')).toEqual(nothing)
  expect(expected({ measure: 'calm', scenario: { protocol: 'swim' } }, 'bytes')).toEqual(nothing)
})

/** Returns the measured result for each cluster of a plan, with the theoretical value. */
const held = (raw: object, ...outcomes: readonly string[]) => {
  const plan = readPlan(raw, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const found = blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block))
  return outcomes.flatMap((outcome) => {
    const { values } = expectedValuesOf(plan.value, outcome)
    return sweepRows(plan.value, found, [outcome]).map(({ mean, sd, trials }, cell) => {
      const error = (sd ?? 0) / Math.sqrt(trials)
      return { outcome, found: mean ?? Number.NaN, error, wanted: values[cell] ?? Number.NaN }
    })
  })
}

test('the cost of a list follows from its entries, in every exchange mode', () => {
  for (const exchange of ['push-pull', 'push', 'pull']) {
    const across = { name: 'nodes', values: IS_FULL ? [4, 16] : [4, 8] }
    const plan = { measure: 'calm', trials: 2, across, scenario: { params: { exchange, fanout: 2 } } }
    for (const { outcome, found, wanted } of held(plan, 'messages', 'bytes'))
      expect(found / wanted, `${exchange}, ${outcome}`).toBeCloseTo(1, 2)
  }
})

slowTest('false positives stay below the theoretical bound, and close to it where they occur', () => {
  const across = { name: 'tFailMs', values: [1500, 2000, 2500] }
  const params = { latencyMinTicks: 1, latencyMaxTicks: 1, tCleanupMs: 60_000 }
  const rates = held({ measure: 'calm', trials: 20, across, scenario: { nodes: 10, params } }, 'falseAlarms')
  for (const { found, error, wanted } of rates) {
    expect(found).toBeLessThan(wanted + 3 * error)
    expect(found).toBeGreaterThan(wanted / 4)
  }
})

nightly(
  'SWIM notices a death as soon as theory says',
  () => {
    const across = { name: 'nodes', values: [2, 4, 8] }
    const plan = { measure: 'noticing', trials: 400, across, scenario: { protocol: 'swim' } }
    for (const { found, error, wanted } of held(plan, 'firstSuspicion'))
      expect(Math.abs(found - wanted)).toBeLessThan(3 * error)
  },
  TIMEOUT_MS,
)

test('a theory that holds only without loss has no line in a sweep over loss', () => {
  const across = { name: 'loss', values: [0, 10, 20] }
  const { values, theory } = expected({ measure: 'calm', across }, 'falseAlarms')
  expect([values, theory]).toEqual([[null, null, null], null])
})
