import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { digestHex, EMPTY_DIGEST, foldDigest } from '../../../src/sim/core/records/digest.ts'
import { createFold, type Fold, type FoldRules } from '../../../src/sim/trace/fold.ts'
import { CASES, TIMEOUT_MS } from '../../support/cases.ts'
import {
  budgets,
  createTraceUnderTest,
  MIDDLE_BUDGET,
  operations,
  SMALL_BUDGET,
  type TraceUnderTest,
} from '../../support/trace-operations.ts'

/** The rounds read, one word each, starting at the first. */
interface Rows {
  readonly from: number
  readonly rows: string[]
}

const wordOf = (words: Uint32Array): string => digestHex(foldDigest(EMPTY_DIGEST, words, 0, words.length))

/** Fold rules that start as early as possible, or between that and the requested round. */
const rules = (startOf: (first: number, last: number) => number): FoldRules<Rows> => ({
  start(first, last) {
    const round = startOf(first, last)
    return { round, late: round > 0, state: { from: round, rows: [] } }
  },
  round: ({ rows }, words) => rows.push(wordOf(words)),
  rewind({ from, rows }, round) {
    rows.length = round - from
  },
})
const earliest = rules((first) => first)
const middle = rules((first, last) => Math.floor((first + last) / 2))

/** Asserts that a fold's result is correct, and available wherever a fresh fold's would be. */
function insistOn(
  fold: Fold<Rows>,
  one: FoldRules<Rows>,
  { trace, truth }: TraceUnderTest,
  round: number,
): void {
  const until = Math.min(round, trace.rounds)
  const fresh = createFold(trace, one)
  const now = fresh.upTo(round)
  fresh.close()
  const answer = fold.upTo(round)
  if (answer === null) {
    expect(now, `no result for the rounds before ${round}`).toBeNull()
    return
  }
  const { from, rows } = answer
  const known = truth.slice(from, until).map(({ words }) => wordOf(words))
  expect(rows.slice(0, Math.max(0, until - from)), `of the rounds before ${round}`).toEqual(known)
  if (one === earliest) expect(from).toBeLessThanOrEqual(now?.from ?? Number.POSITIVE_INFINITY)
}

describe('after any change to a trace', () => {
  test(
    'a fold is correct and knows as much as a fresh one',
    async () => {
      await fc.assert(
        fc.property(budgets, operations, (budget, all) => {
          const fixture = createTraceUnderTest(budget)
          const folds = [earliest, middle].map((one) => ({ one, fold: createFold(fixture.trace, one) }))
          for (const operation of all) {
            if (operation.does !== 'ask') fixture.apply(operation)
            else for (const { one, fold } of folds) insistOn(fold, one, fixture, operation.round)
          }
          for (const round of [fixture.trace.rounds, 90, 30, 0])
            for (const { one, fold } of folds) insistOn(fold, one, fixture, round)
        }),
        { numRuns: CASES.plain },
      )
    },
    TIMEOUT_MS,
  )
})

/** A trace with some rounds, and a fold that has read up to a given one. */
function begunAt(round: number, settled: number, budget = SMALL_BUDGET) {
  const fixture = createTraceUnderTest(budget)
  fixture.apply({ does: 'append', rounds: settled })
  const read: number[] = []
  const fold = createFold(fixture.trace, {
    ...earliest,
    round(state, words, at) {
      read.push(at)
      earliest.round(state, words, at)
    },
  })
  fold.upTo(round)
  return { ...fixture, fixture, fold, read }
}

describe('a fold', () => {
  test('reads each round once, and only as needed', () => {
    const { fold, read } = begunAt(3, 5)
    fold.upTo(3)
    fold.upTo(1)
    fold.upTo(4)
    expect(read).toEqual([0, 1, 2, 3])
  })

  test('that is up to date follows each appended round', () => {
    const { fixture, read } = begunAt(5, 5)
    fixture.apply({ does: 'append', rounds: 2 })
    expect(read).toEqual([0, 1, 2, 3, 4, 5, 6])
  })

  test('that is behind reads rounds before their eviction, and so keeps the beginning', () => {
    const { fixture, fold, trace } = begunAt(3, 5)
    fixture.apply({ does: 'append', rounds: 140 })
    expect(trace.holds(100), 'much was evicted').toBe(false)
    expect(fold.upTo(145)?.from).toBe(0)
    insistOn(fold, earliest, fixture, 145)
  })

  test('reads a round while the preceding ones are still in memory', () => {
    const fixture = createTraceUnderTest(MIDDLE_BUDGET)
    fixture.apply({ does: 'append', rounds: 5 })
    const { trace } = fixture
    const alone: number[] = []
    const fold = createFold(trace, {
      ...earliest,
      round: (_state, _words, at) => alone.push(...(at > 0 && !trace.holds(at - 1) ? [at] : [])),
    })
    fold.upTo(3)
    fixture.apply({ does: 'append', rounds: 150 })
    expect(trace.holds(50), 'some was evicted').toBe(false)
    expect(alone).toEqual([])
  })

  test('restarts earlier when rounds it missed are replayed', () => {
    const fixture = createTraceUnderTest(MIDDLE_BUDGET)
    fixture.apply({ does: 'append', rounds: 120 })
    const { trace } = fixture
    const begun: number[] = []
    const fold = createFold(trace, {
      ...middle,
      start(first, last) {
        begun.push(first)
        return middle.start(first, last)
      },
    })
    for (let times = 0; times < 2; times++) fold.upTo(120)
    const [late] = begun as [number]
    expect(late).toBeGreaterThan(16)
    fixture.apply({ does: 'restore', from: late - 1, rounds: 1 })
    for (let times = 0; times < 2; times++) fold.upTo(120)
    expect(begun).toEqual([late, late - 16])
    insistOn(fold, middle, fixture, 120)
  })

  test('restarts after a gap', () => {
    const fixture = createTraceUnderTest(MIDDLE_BUDGET)
    fixture.apply({ does: 'append', rounds: 120 })
    const fold = createFold(fixture.trace, earliest)
    fixture.apply({ does: 'restore', from: 2, rounds: 3 })
    expect(fold.upTo(5)).toMatchObject({ from: 0 })
    expect(fold.upTo(120)?.from).toBeGreaterThan(16)
    insistOn(fold, earliest, fixture, 120)
  })

  test('rewinds at a cut without rereading valid rounds', () => {
    const { fixture, fold, read } = begunAt(60, 60, MIDDLE_BUDGET)
    fixture.apply({ does: 'cut', round: 20, future: 1 })
    fixture.apply({ does: 'append', rounds: 10 })
    insistOn(fold, earliest, fixture, 30)
    expect(read.slice(60)).toEqual(Array.from({ length: 10 }, (_, i) => 20 + i))
  })

  test('restarts when the trace is cut before its start', () => {
    const fixture = createTraceUnderTest(MIDDLE_BUDGET)
    fixture.apply({ does: 'append', rounds: 120 })
    const fold = createFold(fixture.trace, earliest)
    expect(fold.upTo(120)?.from).toBeGreaterThan(16)
    fixture.apply({ does: 'cut', round: 16, future: 0 })
    fixture.apply({ does: 'append', rounds: 4 })
    insistOn(fold, earliest, fixture, 20)
  })

  test('returns null if it cannot start that late', () => {
    const fixture = createTraceUnderTest(SMALL_BUDGET)
    fixture.apply({ does: 'append', rounds: 120 })
    const fold = createFold(fixture.trace, {
      ...earliest,
      start: (first, last) => (first === 0 ? earliest.start(first, last) : null),
    })
    expect(fold.upTo(120)).toBeNull()
  })

  test('stops listening once closed', () => {
    const { fixture, fold, read } = begunAt(5, 5)
    fold.close()
    fixture.apply({ does: 'append', rounds: 2 })
    expect(read).toHaveLength(5)
  })
})
