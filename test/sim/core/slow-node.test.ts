import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { createSlowdown } from '../../../src/sim/core/actions/schedule.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { CASES } from '../../support/cases.ts'

const slow = (at: number, every: number, forTicks: number, node = 3) => ({
  at,
  kind: 'slow',
  node,
  every,
  forTicks,
})
const strideOf = (...actions: readonly ReturnType<typeof slow>[]) =>
  createSlowdown(activeFaultsOf(actions, FAULTS), 3)

describe('a slow node', () => {
  test('runs on every n-th tick while slow, and on the first tick afterwards', () => {
    const stride = strideOf(slow(15, 10, 20))
    expect([14, 15, 20, 21, 30, 31, 34, 35, 36].map((tick) => stride?.(tick))).toEqual([
      14, 20, 20, 30, 30, 35, 35, 35, 36,
    ])
  })

  test('runs on the earliest allowed tick', async () => {
    const some = fc.record({ at: fc.nat(60), every: fc.integer({ min: 1, max: 12 }), forTicks: fc.nat(40) })
    await fc.assert(
      fc.property(some, fc.nat(120), ({ at, every, forTicks }, tick) => {
        const until = forTicks === 0 ? Number.POSITIVE_INFINITY : at + forTicks
        let first = tick
        while (first >= at && first < until && first % every !== 0) first++
        expect(strideOf(slow(at, every, forTicks))?.(tick)).toBe(first)
      }),
      { numRuns: CASES.plain },
    )
  })

  test('takes the rate of a later slow action', () => {
    const stride = strideOf(slow(0, 10, 0), slow(50, 7, 0))
    expect([35, 41, 50, 51, 57].map((tick) => stride?.(tick))).toEqual([40, 56, 56, 56, 63])
  })

  test('does not affect other nodes', () => {
    expect(strideOf(slow(0, 10, 0, 4))).toBe(null)
    expect(strideOf()).toBe(null)
    // The first fault is replaced in the tick in which it starts.
    expect(strideOf(slow(5, 10, 0), slow(5, 3, 9))?.(7)).toBe(9)
  })
})
