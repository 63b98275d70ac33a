import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { EMPTY_DIGEST } from '../../../src/sim/core/records/digest.ts'
import { createRoundIndex } from '../../../src/sim/trace/derived.ts'
import { createTrace } from '../../../src/sim/trace/trace.ts'
import { CASES } from '../../support/cases.ts'
import { budgets, createTraceUnderTest, operations, SMALL_BUDGET } from '../../support/trace-operations.ts'

/** An index that counts how often it reads. */
function countingIndex(rounds: number, max: number) {
  const fixture = createTraceUnderTest(1_000_000)
  fixture.apply({ does: 'append', rounds })
  let reads = 0
  const read = (words: Uint32Array): number => {
    reads++
    return words.length
  }
  return { index: createRoundIndex(fixture.trace, read, max), reads: () => reads, fixture }
}

describe('an index of rounds', () => {
  test('matches each round in memory after any change to the trace, and is empty for others', async () => {
    await fc.assert(
      fc.property(budgets, operations, (budget, all) => {
        const fixture = createTraceUnderTest(budget)
        const { trace } = fixture
        const index = createRoundIndex(trace, (words) => [...words], 40)
        for (const operation of all) {
          if (operation.does !== 'ask') fixture.apply(operation)
          else index.of(operation.round)
        }
        for (let round = 0; round < trace.rounds + 2; round++) {
          const words = trace.holds(round) ? fixture.truth[round]?.words : []
          expect(index.of(round), `round ${round}`).toEqual([...(words ?? [])])
        }
      }),
      { numRuns: CASES.plain },
    )
  })

  test('reads a round once', () => {
    const { index, reads } = countingIndex(5, 9)
    for (const round of [3, 3, 4, 3]) index.of(round)
    index.between(2, 4)
    expect(reads()).toBe(3)
  })

  test('is bounded and evicts the round read first', () => {
    const { index, reads } = countingIndex(9, 3)
    for (const round of [0, 1, 2, 3]) index.of(round)
    for (const round of [1, 2, 3]) index.of(round)
    expect(reads()).toBe(4)
    index.of(0)
    expect(reads()).toBe(5)
  })

  test('keeps a whole requested span, and omits rounds before the first', () => {
    const { index, reads } = countingIndex(9, 3)
    expect(index.between(-4, 5)).toHaveLength(6)
    index.between(0, 5)
    expect(reads()).toBe(6)
    expect(index.between(3, 2)).toEqual([])
  })

  test('rereads rounds that were unsettled, or evicted and replayed', () => {
    const fixture = createTraceUnderTest(SMALL_BUDGET)
    fixture.apply({ does: 'append', rounds: 3 })
    const index = createRoundIndex(fixture.trace, (words) => words.length)
    expect(index.of(3)).toBe(0)
    fixture.apply({ does: 'append', rounds: 80 })
    expect([index.of(3), fixture.trace.holds(3)]).toEqual([0, false])
    fixture.apply({ does: 'restore', from: 3, rounds: 1 })
    expect(index.of(3)).toBe(fixture.truth[3]?.words.length)
  })

  test('stops listening once closed', () => {
    const { index, reads, fixture } = countingIndex(5, 9)
    index.of(4)
    index.close()
    fixture.apply({ does: 'cut', round: 2, future: 1 })
    fixture.apply({ does: 'append', rounds: 3 })
    index.of(4)
    expect(reads()).toBe(1)
  })
})

test('a round that was cut and settled again is reread, while earlier ones stay cached', () => {
  const trace = createTrace({ nodes: 2, ticksPerRound: 10 })
  const settle = (round: number) => trace.append({ round, words: new Uint32Array(), digest: EMPTY_DIGEST })
  let decoded = 0
  const index = createRoundIndex(trace, () => ++decoded)
  for (const round of [0, 1, 2]) settle(round)
  expect(index.between(0, 2)).toEqual([1, 2, 3])
  trace.cut(1)
  settle(1)
  settle(2)
  expect(index.between(0, 2)).toEqual([1, 4, 5])
})
