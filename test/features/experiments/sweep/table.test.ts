import { expect, test } from 'vitest'
import { intervalOfMean } from '../../../../src/analysis/statistics.ts'
import { toBlockResult } from '../../../../src/features/experiments/sweep/block.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { planOf, sweep } from '../../../support/sweep.ts'
import TWO_TRIALS from './plans/two-trials.json'

test.each([
  [2, 6.314],
  [3, 2.92],
  [4, 2.353],
  [5, 2.132],
  [6, 2.015],
  [11, 1.812],
  [31, 1.697],
])('Student’s t for %i trials is %f', (trials, factor) => {
  expect(Math.abs(intervalOfMean(0, Math.sqrt(trials), trials).high - factor)).toBeLessThan(0.001)
})

test('two trials give no negative time', () => {
  const { plan, found } = sweep(TWO_TRIALS)
  expect(Math.min(...sweepRows(plan, found).map(({ low }) => low))).toBe(0)
})

test.each([
  ['overlay', 'peer-sampling', 'deadLinks', [100_000, 900_000], [0, 100]],
  ['overlay', 'peer-sampling', 'clustering', [100_000, 900_000], [0, 1]],
  ['overlay', 'peer-sampling', 'parts', [1_000_000, 2_000_000], [1, 4.656877]],
  ['spreading', 'timestamps', 'allKnow', [2, 300], [1, 400]],
  ['telling', 'rumour', 'residue', [0], [0, 100]],
  ['weighing', 'swim', 'pausedDeaths', [0, 0], [0, 1]],
])('the interval of %s’s %s, %s, stays within its range', (measure, protocol, outcome, values, ends) => {
  const plan = planOf({ measure, scenario: { protocol }, across: { name: 'nodes', values: [2] } })
  const trials = values.map((value) => ({ [outcome]: value }))
  const [{ low, high }] = sweepRows(plan, [toBlockResult(plan, { cell: 0, block: 0 }, trials)], [outcome])
  expect([low, high]).toEqual(ends)
})
