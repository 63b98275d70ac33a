import { describe, expect, test } from 'vitest'
import type { Digest } from '../../../src/sim/core/records/digest.ts'
import { createRoundStore, type RoundStore } from '../../../src/sim/trace/rounds.ts'

const WORDS = 10
const WEIGHT = 4 * WORDS
const BUDGET = 20 * WEIGHT

const wordsOf = (round: number): Uint32Array => new Uint32Array(WORDS).fill(round)
const digestOf = (round: number): Digest => ({ high: round, low: -round })
const chunkOf = (round: number) => ({ round, words: wordsOf(round), digest: digestOf(round) })

/**
 * Forty rounds, of which twenty fit, and the evicted rounds with whether each was still readable when
 * announced.
 */
function fortyRounds(): { readonly rounds: RoundStore; readonly left: (readonly [number, boolean])[] } {
  const left: [number, boolean][] = []
  const rounds: RoundStore = createRoundStore(BUDGET, (round) =>
    left.push([round, rounds.wordsOf(round) !== null]),
  )
  for (let round = 0; round < 40; round++) {
    rounds.append(wordsOf(round), digestOf(round))
    rounds.evict(0)
  }
  return { rounds, left }
}

/** Restores the rounds of a range, and no others. */
const restore = (rounds: RoundStore, from: number, to: number, wanted = { from, to }) =>
  rounds.restore(
    Array.from({ length: to - from }, (_, i) => chunkOf(from + i)),
    wanted,
  )

const heldOf = (rounds: RoundStore): number[] =>
  Array.from({ length: rounds.count }, (_, round) => round).filter((round) => rounds.wordsOf(round) !== null)

describe('rounds within a budget', () => {
  test('are evicted oldest first, each announced while still readable', () => {
    const { rounds, left } = fortyRounds()
    expect(left).toEqual(Array.from({ length: 20 }, (_, round) => [round, true]))
    expect(heldOf(rounds)).toEqual(Array.from({ length: 20 }, (_, i) => 20 + i))
    expect(rounds.bytes).toBe(BUDGET)
  })

  test('make room for other data, but the last one stays', () => {
    const { rounds } = fortyRounds()
    expect(rounds.evict(3 * WEIGHT)).toBe(23)
    expect(rounds.evict(1000 * WEIGHT)).toBe(39)
    expect(heldOf(rounds)).toEqual([39])
    expect(rounds.bytes).toBe(WEIGHT)
  })

  test('that were replayed may use a quarter of it, and the first replayed is evicted first', () => {
    const { rounds, left } = fortyRounds()
    left.splice(0)
    expect(restore(rounds, 2, 5)).toEqual({ back: [2, 3, 4], same: true })
    expect(restore(rounds, 10, 12).back).toEqual([10, 11])
    expect(left, 'five weigh a quarter').toEqual([])
    restore(rounds, 0, 1)
    expect(left).toEqual([[2, true]])
    restore(rounds, 12, 14)
    expect(heldOf(rounds).filter((round) => round < 20)).toEqual([0, 10, 11, 12, 13])
    expect(rounds.bytes).toBe(25 * WEIGHT)
    expect(rounds.evict(0), 'they count as any other').toBe(25)
  })

  test('that are wanted stay, whatever their size', () => {
    const { rounds } = fortyRounds()
    const wanted = { from: 2, to: 12 }
    restore(rounds, 16, 18)
    restore(rounds, 2, 6, wanted)
    restore(rounds, 6, 12, wanted)
    expect(rounds.missing(wanted)).toBeNull()
    expect(heldOf(rounds).filter((round) => round < 20)).toEqual([2, 3, 4, 5, 6, 7, 8, 9, 10, 11])
  })

  test('are restored only if they are missing and their digests match', () => {
    const { rounds } = fortyRounds()
    const other = { ...chunkOf(3), digest: digestOf(4) }
    expect(rounds.restore([other], { from: 3, to: 4 })).toEqual({ back: [], same: false })
    expect(rounds.restore([chunkOf(41)], { from: 41, to: 42 })).toEqual({ back: [], same: false })
    expect(rounds.restore([chunkOf(30)], { from: 30, to: 31 })).toEqual({ back: [], same: true })
    expect(rounds.bytes).toBe(BUDGET)
  })

  test('are reported missing only while evicted and not replayed', () => {
    const { rounds } = fortyRounds()
    restore(rounds, 17, 20)
    restore(rounds, 8, 10)
    expect(rounds.missing({ from: 5, to: 30 })).toEqual({ from: 5, to: 17 })
    expect(rounds.missing({ from: 8, to: 10 })).toBeNull()
    expect([8, 9, 10, 12, 40].map((round) => rounds.heldFrom(round))).toEqual([8, 8, 8, 12, 17])
  })

  test('no longer count once cut, replayed or not', () => {
    const { rounds } = fortyRounds()
    restore(rounds, 8, 12)
    rounds.cut(10)
    expect(rounds.count).toBe(10)
    expect(rounds.bytes).toBe(2 * WEIGHT)
    rounds.append(wordsOf(99), digestOf(99))
    expect(heldOf(rounds)).toEqual([8, 9, 10])
    expect(rounds.wordsOf(11)).toBeNull()
    expect(rounds.digestOf(10)).toEqual(digestOf(99))
  })
})

test('a replayed round is rejected if either half of its digest differs or it was cut', () => {
  const { rounds } = fortyRounds()
  rounds.cut(30)
  const others = [
    { ...chunkOf(3), digest: { high: 4, low: -3 } },
    { ...chunkOf(3), digest: { high: 3, low: -4 } },
    chunkOf(30),
  ]
  for (const chunk of others)
    expect(rounds.restore([chunk], { from: 0, to: 31 })).toEqual({ back: [], same: false })
})

test('the round just after the wanted range is evicted for it', () => {
  const { rounds } = fortyRounds()
  restore(rounds, 5, 6)
  restore(rounds, 0, 5)
  expect(rounds.missing({ from: 0, to: 6 })).toEqual({ from: 5, to: 6 })
})

test('after a cut among evicted rounds, the oldest new round is evicted first', () => {
  const { rounds } = fortyRounds()
  rounds.cut(5)
  for (let round = 5; round < 26; round++) rounds.append(wordsOf(round), digestOf(round))
  expect(rounds.evict(0)).toBe(6)
})
