import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { NEVER } from '../../../src/sim/core/time/clock.ts'
import { createMonotonicClock } from '../../../src/sim/core/time/node-clock.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { CASES } from '../../support/cases.ts'

const timeBase = { roundMs: 1000, ticksPerRound: 10 }
const clockUnder = (...actions: readonly { at: number; kind: string; [field: string]: number | string }[]) =>
  createMonotonicClock(activeFaultsOf(actions, FAULTS), 0, timeBase)
const drift = (at: number, ppt: number, forTicks = 0) => ({ at, kind: 'drift', node: 0, ppt, forTicks })

describe('the monotonic clock', () => {
  test('cannot be set', () => {
    const clock = clockUnder({ at: 10, kind: 'offset', node: 0, aheadMs: 60_000, forTicks: 0 })
    expect([9, 10, 11].map((tick) => clock.at(tick))).toEqual([900, 1000, 1100])
  })

  test('keeps its offset after a drift ends', () => {
    const clock = clockUnder(drift(10, 1000, 10))
    expect([10, 15, 20, 30].map((tick) => clock.at(tick))).toEqual([1000, 2000, 3000, 4000])
  })

  test('can stop, and then never reaches a later reading', () => {
    const clock = clockUnder(drift(10, -1000), drift(10, -500))
    expect([10, 500].map((tick) => clock.at(tick))).toEqual([1000, 1000])
    expect(clock.tickAfter(1000, 20)).toBe(NEVER)
  })

  test('never goes back, and finds the first tick at which it exceeds a reading', async () => {
    const one = fc.record({
      at: fc.nat(100),
      ppt: fc.integer({ min: -1000, max: 3000 }),
      forTicks: fc.integer({ min: 1, max: 60 }),
    })
    const drifts = fc.array(one, { maxLength: 4 })
    await fc.assert(
      fc.property(drifts, fc.nat(200), fc.nat(5000), (all, now, more) => {
        const sorted = all.sort((a, b) => a.at - b.at)
        const clock = clockUnder(...sorted.map(({ at, ppt, forTicks }) => drift(at, ppt, forTicks)))
        const readings = Array.from({ length: 200 }, (_, tick) => clock.at(tick))
        expect(readings).toEqual([...readings].sort((a, b) => a - b))
        // The clock cannot know about future faults.
        const last = clockUnder(
          ...sorted
            .filter(({ at }) => at <= now)
            .map(({ at, ppt, forTicks }) => drift(at, ppt, at + forTicks > now ? 0 : forTicks)),
        )
        const ms = clock.at(now) + more
        const first = clock.tickAfter(ms, now)
        if (first === NEVER) return
        expect(last.at(first)).toBeGreaterThan(ms)
        expect(last.at(first - 1)).toBeLessThanOrEqual(ms)
      }),
      { numRuns: CASES.plain },
    )
  })
})
