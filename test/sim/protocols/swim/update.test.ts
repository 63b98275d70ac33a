import { expect, test } from 'vitest'
import { hasBit, nextUint32 } from '../../../../src/sim/protocols/swim/update.ts'

test('counters have 32 bits and wrap to 0', () => {
  const largest = 2 ** 32 - 1
  expect([0, largest - 1, largest].map(nextUint32)).toEqual([1, largest, 0])
  expect([0, 31, 32].map(hasBit)).toEqual([true, true, false])
})
