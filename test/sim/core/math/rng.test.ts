import { describe, expect, test } from 'vitest'
import { createRng, drawOnce, pickSome } from '../../../../src/sim/core/math/rng.ts'

// A change here changes every run that has been shared by link.
const PINNED = {
  target: ['bb06a5a1', 'dbed8da5', '6625694f', '30134ec6'],
  latency: ['01a6c6b4', 'd7ece331', '959a4eb9', 'ec65e755'],
  phase: ['80203256', '31c680b0', 'c86b274b', '4c1fec98'],
  nothing: ['71a6095d', '7a5ec1b6', '66867bb5', '2d397cab'],
}

/** The first values of a stream, as hexadecimal words. */
function words(key: readonly [number, number, number, string, number?], count = 4): string[] {
  const rng = createRng(...key)
  return Array.from({ length: count }, () => rng.next().toString(16).padStart(8, '0'))
}

/** Returns Pearson's chi-square statistic against a uniform distribution. */
function chiSquare(counts: readonly number[]): number {
  const total = counts.reduce((sum, count) => sum + count, 0)
  const even = total / counts.length
  return counts.reduce((sum, count) => sum + ((count - even) * (count - even)) / even, 0)
}

function countFaces(faces: number, throws: number, next: (i: number) => number): number[] {
  const counts: number[] = new Array(faces).fill(0)
  for (let i = 0; i < throws; i++) {
    const face = next(i)
    counts[face] = (counts[face] as number) + 1
  }
  return counts
}

// With 9 degrees of freedom, one in a million exceeds 44. The seed is fixed, so this cannot flake.
const SUSPICIOUS = 44

describe('the keyed RNG', () => {
  test('produces fixed, platform-independent values', () => {
    expect(words([7, 0, 0, 'target'])).toEqual(PINNED.target)
    expect(words([7, 0, 0, 'latency', 5])).toEqual(PINNED.latency)
    expect(words([4294967295, 4095, 2147483646, 'phase'])).toEqual(PINNED.phase)
    expect(words([0, 0, 0, ''])).toEqual(PINNED.nothing)
  })

  test('gives a different stream when any part of the key differs', () => {
    const key = [7, 3, 20, 'target', 0] as const
    const others = [
      [8, 3, 20, 'target', 0],
      [7, 4, 20, 'target', 0],
      [7, 3, 21, 'target', 0],
      [7, 3, 20, 'seed', 0],
      [7, 3, 20, 'target', 1],
      [3, 7, 20, 'target', 0],
    ] as const
    for (const other of others) {
      const shared = words([...other], 16).filter((word) => words([...key], 16).includes(word))
      expect(shared).toEqual([])
    }
  })

  test('is independent of other streams', () => {
    const rng = createRng(7, 3, 20, 'target')
    const alone = [rng.next(), rng.next()]
    const again = createRng(7, 3, 20, 'target')
    const first = again.next()
    createRng(7, 4, 20, 'target').next()
    expect([first, again.next()]).toEqual(alone)
  })

  test('is uniform along a stream', () => {
    const rng = createRng(1, 2, 3, 'target')
    expect(chiSquare(countFaces(10, 100_000, () => rng.below(10)))).toBeLessThan(SUSPICIOUS)
  })

  test('is uniform across ticks, nodes and seeds, as a run uses it', () => {
    const first = (i: number): Record<string, number> => ({
      tick: createRng(1, 2, i, 'target').below(10),
      node: createRng(1, i, 2, 'target').below(10),
      seed: createRng(i, 1, 2, 'target').below(10),
      salt: createRng(1, 2, 3, 'latency', i).below(10),
    })
    for (const part of ['tick', 'node', 'seed', 'salt'])
      expect(chiSquare(countFaces(10, 20_000, (i) => first(i)[part] as number))).toBeLessThan(SUSPICIOUS)
  })

  test('rejects draws that would cause modulo bias', () => {
    // Three quarters of 2³²: without rejection sampling the lower third would be twice as likely.
    const rng = createRng(1, 2, 3, 'target')
    const thirds = countFaces(3, 30_000, () => Math.floor(rng.below(3221225472) / 1073741824))
    expect(chiSquare(thirds)).toBeLessThan(SUSPICIOUS)
  })

  test('gives the same value for a single draw as for a stream', () => {
    // For the last bound, one draw in four is rejected.
    for (const count of [1, 6, 10_000, 3221225472])
      for (let tick = 0; tick < 50; tick++)
        expect(drawOnce(count, 7, 1, tick, 'latency', 9)).toBe(
          createRng(7, 1, tick, 'latency', 9).below(count),
        )
  })

  test('handles the smallest and the largest bound', () => {
    const rng = createRng(1, 2, 3, 'target')
    expect(rng.below(1)).toBe(0)
    const largest = Array.from({ length: 1000 }, () => rng.below(4294967296))
    expect(Math.max(...largest)).toBeGreaterThan(4_200_000_000)
  })
})

describe('random sampling', () => {
  const items = ['a', 'b', 'c', 'd', 'e']

  test('picks distinct items, and all of them when there are too few', () => {
    for (let tick = 0; tick < 200; tick++) {
      const picked = pickSome(items, 3, createRng(1, 0, tick, 'target'))
      expect(new Set(picked).size).toBe(3)
    }
    expect(pickSome(items, 9, createRng(1, 0, 0, 'target')).sort()).toEqual(items)
    expect(pickSome([], 2, createRng(1, 0, 0, 'target'))).toEqual([])
  })

  test('consumes exactly one draw per pick', () => {
    const rng = createRng(1, 0, 0, 'target')
    const other = createRng(1, 0, 0, 'target')
    pickSome(items, 2, rng)
    other.next()
    other.next()
    expect(rng.next()).toBe(other.next())
  })

  test.each([3, 8, 9, 20])('picks %i like an explicit shuffle', (count) => {
    for (let tick = 0; tick < 50; tick++) {
      const shuffled = Array.from({ length: 20 }, (_, i) => i)
      const rng = createRng(1, 0, tick, 'target')
      for (let i = 0; i < count; i++) {
        const j = i + rng.below(20 - i)
        ;[shuffled[i], shuffled[j]] = [shuffled[j] as number, shuffled[i] as number]
      }
      const sorted = Array.from({ length: 20 }, (_, i) => i)
      expect(pickSome(sorted, count, createRng(1, 0, tick, 'target'))).toEqual(shuffled.slice(0, count))
    }
  })

  test('does not mutate the items', () => {
    pickSome(items, 3, createRng(1, 0, 0, 'target'))
    expect(items).toEqual(['a', 'b', 'c', 'd', 'e'])
  })

  test('picks every pair equally often', () => {
    const counts = new Map<string, number>()
    for (let tick = 0; tick < 20_000; tick++) {
      const pair = pickSome(items, 2, createRng(1, 0, tick, 'target'))
        .sort()
        .join('')
      counts.set(pair, (counts.get(pair) ?? 0) + 1)
    }
    expect(counts.size).toBe(10)
    expect(chiSquare([...counts.values()])).toBeLessThan(SUSPICIOUS)
  })
})
