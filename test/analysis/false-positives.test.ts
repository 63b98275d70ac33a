/**
 * Checks how message loss makes healthy members look stale, against an independent simulation of the same
 * rules that shares no code with the protocols, the engine or the faults.
 */
import { describe, expect, test } from 'vitest'
import { measureStaleness } from '../../src/analysis/false-positives.ts'
import { IS_FULL } from '../support/cases.ts'

const WARM_UP = 60
const T_FAIL = 5
const NODES = 32
const ROUNDS = IS_FULL ? 2000 : 200

/** The share of pairs that are stale when a round begins. */
function simulate(nodes: number, rounds: number, loss: number, seed: number): number {
  let state = seed
  const random = (): number => {
    // Park and Miller's generator, so that it is the same everywhere.
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
  const lists: number[][] = Array.from({ length: nodes }, (_, i) =>
    Array.from({ length: nodes }, (_, j) => (i === j ? 0 : -99)),
  )
  const isFresh = (now: number, stamp: number): boolean => now - stamp <= T_FAIL
  let stale = 0
  for (let now = 0; now < WARM_UP + rounds; now++) {
    const messages: { to: number; list: number[] }[] = []
    lists.forEach((list, i) => {
      list[i] = now
      if (now >= WARM_UP) stale += list.filter((stamp) => !isFresh(now, stamp)).length
      const known = list.flatMap((stamp, j) => (j !== i && isFresh(now, stamp) ? [j] : []))
      const seeds = [0, 1, 2, 3].filter((j) => j !== i).slice(0, 3)
      const unaware = seeds.filter((j) => list[j] === -99)
      const candidates = [...new Set([...known, ...unaware])]
      const from = candidates.length > 0 ? candidates : seeds
      const oneOf = (some: number[]): number => some[Math.floor(random() * some.length)] as number
      const drawn = oneOf(from)
      const isRetry = now > T_FAIL && known.length > 0 && !known.includes(drawn)
      for (const to of isRetry ? [drawn, oneOf(known)] : [drawn])
        if (random() >= loss)
          messages.push({ to, list: list.map((stamp) => (isFresh(now, stamp) ? stamp : -99)) })
    })
    for (const { to, list } of messages)
      list.forEach((stamp, j) => {
        const own = lists[to] as number[]
        if (stamp > (own[j] as number)) own[j] = stamp
      })
  }
  return stale / (nodes * (nodes - 1) * rounds)
}

const LOSSES = IS_FULL ? [0, 10, 20, 30] : [0, 30]
const found = new Map<number, number>()

/** The fraction that the simulator measures, computed once. */
function shareAt(loss: number): number {
  const known = found.get(loss)
  if (known !== undefined) return known
  const result = measureStaleness(NODES, T_FAIL, ROUNDS, 1, loss)
  if (!result.ok) throw new Error(result.error.code)
  found.set(loss, result.value.share)
  return result.value.share
}

describe('the fraction of healthy pairs marked stale', () => {
  test.each(LOSSES)('matches the independent simulation at %i %% loss', (loss) =>
    expect(shareAt(loss) / simulate(NODES, ROUNDS, loss / 100, 1)).toBeCloseTo(1, 1),
  )

  test('grows with the loss', () => {
    const shares = LOSSES.map(shareAt)
    for (const [i, stale] of shares.entries()) expect(stale).toBeGreaterThan(shares[i - 1] ?? 0)
  })
})
