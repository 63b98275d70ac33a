import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { frameAt, perKey, perTrace } from '../../../src/sim/trace/derived.ts'
import { createFrameValue } from '../../../src/sim/trace/queries/convergence.ts'
import { markShown } from '../../../src/sim/trace/queries/furthest-shown.ts'
import { CASES } from '../../support/cases.ts'
import {
  budgets,
  createTraceUnderTest,
  MIDDLE_BUDGET,
  operations,
  SMALL_BUDGET,
} from '../../support/trace-operations.ts'

describe('derived data', () => {
  test('is created once per trace', () => {
    let made = 0
    const numberOf = perTrace(() => ({ number: ++made, close() {} }))
    const [one, other] = [createTraceUnderTest(SMALL_BUDGET).trace, createTraceUnderTest(SMALL_BUDGET).trace]
    expect([one, other, one].map((trace) => numberOf(trace).number)).toEqual([1, 2, 1])
  })

  test('is cached for a limited number of keys, closing the oldest', () => {
    const closed: string[] = []
    const of = perKey(2, (_trace, a: number, b: number) => ({ close: () => closed.push(`${a} ${b}`) }))
    const { trace } = createTraceUnderTest(SMALL_BUDGET)
    const first = of(trace, 1, 2)
    of(trace, 1, 3)
    expect(of(trace, 1, 2)).toBe(first)
    expect(closed).toEqual([])
    of(trace, 12, 3)
    expect(closed).toEqual(['1 2'])
    of(createTraceUnderTest(SMALL_BUDGET).trace, 7, 7)
    expect(closed).toEqual(['1 2'])
    expect(of(trace, 1, 2)).not.toBe(first)
  })
})

describe('the frame at a position', () => {
  test('matches the trace after any change', async () => {
    await fc.assert(
      fc.property(budgets, operations, (budget, all) => {
        const fixture = createTraceUnderTest(budget)
        const { trace } = fixture
        const look = (round: number): void => {
          const until = Math.min(round, trace.rounds)
          if (trace.missing({ from: until, to: until }) !== null) return
          const expected = trace.firstFrame()
          fixture.whole().seek(expected, 10 * until)
          expect(frameAt(trace, 10 * until)).toEqual(expected)
        }
        for (const operation of all) {
          if (operation.does === 'ask') look(operation.round)
          else fixture.apply(operation)
        }
        look(trace.rounds)
      }),
      { numRuns: CASES.invariant },
    )
  })
})

describe('a frame value', () => {
  test('is read once and survives eviction', () => {
    const fixture = createTraceUnderTest(SMALL_BUDGET)
    fixture.apply({ does: 'append', rounds: 5 })
    let viewState = 0
    const fact = createFrameValue(fixture.trace, 30, ({ tick }) => {
      viewState++
      return tick
    })
    expect([fact.value(), fact.value(), viewState]).toEqual([30, 30, 1])
    expect(createFrameValue(fixture.trace, 50, ({ tick }) => tick).value(), 'where the trace ends').toBe(50)
    fixture.apply({ does: 'append', rounds: 80 })
    expect(fixture.trace.missing({ from: 3, to: 4 })).not.toBeNull()
    expect([fact.value(), viewState]).toEqual([30, 1])
  })

  test('is unknown for unsettled or evicted rounds, and available later', () => {
    const fixture = createTraceUnderTest(SMALL_BUDGET)
    const fact = createFrameValue(fixture.trace, 30, ({ tick }) => tick)
    expect(fact.value()).toBeNull()
    fixture.apply({ does: 'append', rounds: 90 })
    expect(fact.value()).toBeNull()
    fixture.apply({ does: 'restore', from: 3, rounds: 1 })
    expect(fact.value()).toBe(30)
  })

  test('is read again only when earlier rounds change', () => {
    const fixture = createTraceUnderTest(MIDDLE_BUDGET)
    fixture.apply({ does: 'append', rounds: 40 })
    let viewState = 0
    const fact = createFrameValue(fixture.trace, 300, ({ up }) => {
      viewState++
      return up.join('')
    })
    expect(fact.value()).toBe('11111')
    fixture.apply({ does: 'cut', round: 30, future: 0 })
    expect([fact.value(), viewState]).toEqual(['11111', 1])
    fixture.apply({ does: 'cut', round: 20, future: 1 })
    expect(fact.value()).toBeNull()
    fixture.apply({ does: 'append', rounds: 40 })
    expect([fact.value(), viewState]).toEqual(['10111', 2])
  })
})

describe('the furthest shown position', () => {
  test('only grows, except when the trace is cut', () => {
    const fixture = createTraceUnderTest(MIDDLE_BUDGET)
    const { trace } = fixture
    fixture.apply({ does: 'append', rounds: 60 })
    expect([0, 120, 315, 200].map((tick) => markShown(trace, tick))).toEqual([0, 120, 315, 315])
    fixture.apply({ does: 'cut', round: 40, future: 0 })
    expect(markShown(trace, 200)).toBe(315)
    fixture.apply({ does: 'cut', round: 20, future: 1 })
    fixture.apply({ does: 'append', rounds: 60 })
    expect([150, 260, 100].map((tick) => markShown(trace, tick))).toEqual([200, 260, 260])
    expect(markShown(trace, 900), 'no further than the trace').toBe(800)
    expect(markShown(createTraceUnderTest(MIDDLE_BUDGET).trace, 10), 'each trace has its own').toBe(0)
  })
})
