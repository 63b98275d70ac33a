import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { flipBit } from '../../../src/sim/core/records/event.ts'
import { CASES } from '../../support/cases.ts'

test('flips one bit of a number, also above bit 31', async () => {
  expect([0, 1, 2].map((bit) => flipBit(0b101, bit))).toEqual([0b100, 0b111, 0b001])
  await fc.assert(
    fc.property(fc.nat(2 ** 31 - 1), fc.nat(50), (value, bit) => {
      expect(BigInt(flipBit(value, bit))).toBe(BigInt(value) ^ (1n << BigInt(bit)))
    }),
    { numRuns: CASES.plain },
  )
})
