import { expect, test } from 'vitest'
import { fittedValues, logFitsOf } from '../../../../src/features/experiments/page/theory.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

const planOf = (values: readonly number[], measure = 'spreading') => {
  const plan = readPlan({ measure, across: { name: 'nodes', values } }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return plan.value
}
const measured = (values: readonly number[], means: readonly (number | null)[], measure?: string) => {
  const plan = planOf(values, measure)
  const outcome = Object.keys(plan.measure.outcomes)[0] ?? ''
  const rows = sweepRows(plan, [], [outcome]).map((row, at) => ({ ...row, mean: means[at] ?? null }))
  return { rows, growth: logFitsOf(plan, rows) }
}

test('times that grow by a constant per doubling lie on the fitted line', () => {
  const { rows, growth } = measured([8, 16, 64, 256], [4, 5.5, 8.5, null])
  expect(growth[0]?.intercept).toBeCloseTo(-0.5)
  expect(growth[0]?.slope).toBeCloseTo(1.5)
  const drawn = fittedValues(growth, rows).map((value) => value?.toFixed(6))
  expect(drawn).toEqual(['4.000000', '5.500000', '8.500000', undefined])
})

test('no line is fitted to two points, or to an outcome unrelated to log n', () => {
  expect(measured([8, 16, 64], [4, 5.5, null]).growth).toEqual([null])
  expect(measured([8, 16, 64], [4, 5, 6], 'calm').growth).toEqual([null])
})
