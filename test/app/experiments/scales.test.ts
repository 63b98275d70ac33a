import { expect, test } from 'vitest'
import { linearChartScale, logChartScale } from '../../../src/app/experiments/scales.ts'

test('a linear scale starts at 0, has round steps and covers all values', () => {
  const { steps, at } = linearChartScale(4.7, 5)
  expect(steps).toEqual([0, 1, 2, 3, 4, 5])
  expect([at(0), at(2.5), at(5)]).toEqual([0, 0.5, 1])
  expect(linearChartScale(0.0003, 5).steps.length).toBeLessThan(8)
})

test('a logarithmic scale puts zero on the baseline, below all other values', () => {
  const { steps, at } = logChartScale([0, 0.02, 30])
  expect(steps.map((step) => Number(step.toPrecision(3)))).toEqual([0, 0.01, 0.1, 1, 10, 100])
  expect(at(0)).toBe(0)
  expect(at(0.01)).toBeCloseTo(0.2, 9)
  expect(at(1e-9), 'what is lower still does not leave the chart').toBe(0)
  expect(at(100)).toBeCloseTo(1, 9)
})
