import { expect, test } from 'vitest'
import { createTimeLeft } from '../../../../src/features/experiments/page/time-left.ts'

test('the remaining time is estimated after the first run, for each cluster from its own runs', () => {
  const time = createTimeLeft()
  expect(time.leftMs([10, 10], 1)).toBeNull()
  time.record(0, 100)
  expect(time.leftMs([9, 10], 1)).toBe(1900)
  time.record(1, 1000)
  time.record(1, 2000)
  expect(time.leftMs([9, 8], 1)).toBe(900 + 8 * 1500)
  expect(time.leftMs([9, 8], 3)).toBe(300 + 8 * 500)
})
