/** Checks the Markov chain against exhaustive enumeration, published trials and simulated nodes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { spreadScenario, spreadTrials } from '../../../../src/analysis/spread.ts'
import { type Exchange, spreadTheory } from '../../../../src/sim/core/math/spread-theory.ts'
import { share, slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

interface Row {
  readonly n: number
  readonly trials: number
  readonly mean_rounds: number
  readonly sd: number
}

const figures = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../analysis/figures.json'), 'utf8'),
) as {
  readonly spread: { readonly rows: Readonly<Record<string, readonly Row[]>> }
}

const ways: Readonly<Record<string, Exchange>> = {
  'push-sync': 'push',
  'pull-sync': 'pull',
  'pushpull-sync': 'push-pull',
}

describe('the chain agrees with published trials', () => {
  for (const [row, exchange] of Object.entries(ways))
    for (const { n, trials, mean_rounds, sd } of figures.spread.rows[row] ?? [])
      test(`${row}, ${n} nodes, ${trials} trials`, () => {
        const theory = spreadTheory(n, exchange, 1)
        expect(Math.abs(theory.mean - mean_rounds)).toBeLessThanOrEqual((4 * sd) / Math.sqrt(trials))
        // A standard deviation has a standard error of sd / √(2 · trials), and is printed to three decimals.
        expect(Math.abs(theory.sd - sd)).toBeLessThanOrEqual((4 * sd) / Math.sqrt(2 * trials) + 0.0005)
      })
})

describe('the chain agrees with exhaustive enumeration', () => {
  for (const [nodes, exchange, fanout] of [
    [2, 'push', 1],
    [3, 'push', 1],
    [4, 'push', 1],
    [4, 'pull', 1],
    [4, 'push-pull', 1],
    [4, 'push', 2],
    [4, 'pull', 2],
    [4, 'push-pull', 2],
    [5, 'push', 1],
    [5, 'pull', 1],
    [5, 'push-pull', 1],
  ] as const)
    test(`${exchange}, ${nodes} nodes, fanout ${fanout}`, () => {
      const { expected, done, mean, low, high } = spreadTheory(nodes, exchange, fanout)
      const counted = countAll(nodes, exchange, fanout, Math.min(expected.length, 40))
      counted.forEach((weights, round) => {
        expect(expected[round]).toBeCloseTo(sum(weights.map((weight, have) => weight * have)), 10)
        expect(done[round]).toBeCloseTo(weights[nodes] ?? 0, 10)
        expect(sum(weights.slice(0, low[round]))).toBeLessThan(0.05)
        expect(sum(weights.slice(0, (low[round] ?? 0) + 1))).toBeGreaterThanOrEqual(0.05 - 1e-12)
        expect(sum(weights.slice(0, high[round]))).toBeLessThan(0.95)
        expect(sum(weights.slice(0, (high[round] ?? 0) + 1))).toBeGreaterThanOrEqual(0.95 - 1e-12)
      })
      expect(mean).toBeCloseTo(sum(done.map((by) => 1 - by)), 10)
    })
})

test('the chain stops as soon as the remaining probability is negligible', () => {
  for (const exchange of ['push', 'pull', 'push-pull'] as const) {
    const { done } = spreadTheory(12, exchange, 1)
    expect(1 - (done.at(-1) ?? 0)).toBeLessThan(2e-13)
    expect(1 - (done.at(-2) ?? 0)).toBeGreaterThan(5e-14)
  }
})

/** Returns the distribution of the infected count per round, by enumerating all infected sets and choices. */
function countAll(nodes: number, exchange: Exchange, fanout: number, rounds: number): number[][] {
  let now = new Map([[1, 1]])
  return Array.from({ length: rounds }, () => {
    const counts = new Array<number>(nodes + 1).fill(0)
    for (const [set, weight] of now) counts[bits(set)] = (counts[bits(set)] as number) + weight
    const next = new Map<number, number>()
    for (const [set, weight] of now)
      for (const [after, share] of roundFrom(set, nodes, exchange, fanout))
        next.set(after, (next.get(after) ?? 0) + weight * share)
    now = next
    return counts
  })
}

const rows = new Map<string, ReadonlyMap<number, number>>()

function roundFrom(
  set: number,
  nodes: number,
  exchange: Exchange,
  fanout: number,
): ReadonlyMap<number, number> {
  const key = `${set} ${nodes} ${exchange} ${fanout}`
  const known = rows.get(key)
  if (known) return known
  let after = new Map([[set, 1]])
  for (let caller = 0; caller < nodes; caller++) {
    const calls = choices(nodes, caller, fanout)
    const next = new Map<number, number>()
    for (const [reached, weight] of after)
      for (const called of calls) {
        let now = reached
        if (exchange !== 'pull' && has(set, caller)) now |= called
        if (exchange !== 'push' && (called & set) !== 0) now |= 1 << caller
        next.set(now, (next.get(now) ?? 0) + weight / calls.length)
      }
    after = next
  }
  rows.set(key, after)
  return after
}

/** All sets of `fanout` nodes that a caller can choose. */
function choices(nodes: number, caller: number, fanout: number): number[] {
  const sets: number[] = []
  for (let set = 0; set < 1 << nodes; set++) if (bits(set) === fanout && !has(set, caller)) sets.push(set)
  return sets
}

function has(set: number, node: number): boolean {
  return (set & (1 << node)) !== 0
}

function bits(set: number): number {
  return set === 0 ? 0 : (set & 1) + bits(set >> 1)
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

describe('simulated nodes agree with the chain', () => {
  const trials = share(400)
  for (const [exchange, nodes, fanout] of [
    ['push', 10, 1],
    ['push', 32, 1],
    ['push', 100, 1],
    ['push', 24, 3],
    ['pull', 10, 1],
    ['pull', 32, 1],
    ['pull', 20, 2],
    ['push-pull', 10, 1],
    ['push-pull', 32, 1],
    ['push-pull', 20, 2],
  ] as const) {
    const { mean, sd, band } = spreadTheory(nodes, exchange, fanout)
    const noise = Math.sqrt((band.coverage * (1 - band.coverage)) / trials)
    // If a spread takes only three or four rounds, no whole rounds cover 90 %; few trials cannot confirm it
    // either.
    const isNineInTen = trials >= 400 && Math.abs(band.coverage - 0.9) < 0.02
    const [wanted, tolerance] = isNineInTen ? [0.9, 0.05] : [band.coverage, 4 * noise]
    slowTest(
      `${exchange}, ${nodes} nodes, fanout ${fanout}: ${trials} spreads take as long, and ${wanted.toFixed(3)} of them end in the band`,
      () => {
        const scenario = spreadScenario(nodes, 1, { exchange, fanout, snapshot: exchange === 'push-pull' })
        if (!scenario.ok) throw new Error(scenario.error.code)
        const rounds = spreadTrials(scenario.value, trials)
        expect(Math.abs(sum([...rounds]) / trials - mean)).toBeLessThanOrEqual((4 * sd) / Math.sqrt(trials))
        const inside = rounds.filter((count) => count >= band.from && count <= band.to).length / trials
        expect(Math.abs(inside - band.coverage)).toBeLessThanOrEqual(4 * noise)
        expect(Math.abs(inside - wanted)).toBeLessThanOrEqual(tolerance)
      },
      TIMEOUT_MS,
    )
  }
})

describe('the band', () => {
  test('covers 90 % as closely as whole rounds allow', () => {
    for (const nodes of [10, 32, 100]) {
      const { band } = spreadTheory(nodes, 'push', 1)
      expect(Math.abs(band.coverage - 0.9)).toBeLessThan(0.005)
    }
    for (const nodes of [6, 17, 50, 200])
      for (const exchange of ['push', 'pull', 'push-pull'] as const) {
        const { band, done } = spreadTheory(nodes, exchange, 1)
        const coverages = done.flatMap((_, from) => done.slice(from).map((by) => by - (done[from - 1] ?? 0)))
        const best = Math.min(...coverages.map((coverage) => Math.abs(coverage - 0.9)))
        expect(Math.abs(band.coverage - 0.9) - best).toBeLessThan(0.01)
        expect(band.coverage).toBeCloseTo((done[band.to] as number) - (done[band.from - 1] ?? 0), 12)
      }
  })

  test('is the shortest and then the most symmetric among equally close ones', () => {
    for (const nodes of [6, 17, 50])
      for (const exchange of ['push', 'pull', 'push-pull'] as const) {
        const { band, done } = spreadTheory(nodes, exchange, 1)
        const all = done.flatMap((_, from) =>
          done.slice(from).map((by, length) => {
            const below = done[from - 1] ?? 0
            const off = Math.round(Math.abs(by - below - 0.9) * 100)
            return { from, to: from + length, off, length, uneven: Math.abs(below - (1 - by)) }
          }),
        )
        const [best] = all.sort((a, b) => a.off - b.off || a.length - b.length || a.uneven - b.uneven)
        expect([band.from, band.to], `${exchange}, ${nodes} nodes`).toEqual([best?.from, best?.to])
      }
  })

  test('is computed once for 256 nodes', () => {
    for (const [exchange, fanout] of [
      ['push', 1],
      ['push-pull', 1],
      ['pull', 1],
      ['push', 8],
    ] as const) {
      expect(spreadTheory(256, exchange, fanout).done.at(-1)).toBeCloseTo(1, 11)
      expect(spreadTheory(256, exchange, fanout), 'computed once').toBe(spreadTheory(256, exchange, fanout))
    }
  })
})

slowTest('the chain is solved for ten thousand nodes', () => {
  expect(spreadTheory(10_000, 'push', 1).mean).toBeCloseTo(23.678, 2)
})

describe('lab theory', () => {
  test('prints the data behind the band', async () => {
    const { stdout, code } = await cli(['theory', '--nodes', '10', '--exchange', 'push'])
    expect(code).toBe(0)
    const report = JSON.parse(stdout)
    expect(report).toMatchObject({
      nodes: 10,
      exchange: 'push',
      fanout: 1,
      mean: 6.047132,
      quantiles: { p05: 4, p50: 6, p95: 8 },
      band: { from: 5, to: 8 },
    })
    expect(report.curve[0]).toEqual({ expected: 1, p05: 1, p95: 1, done: 0 })
    expect(report.curve[1]).toEqual({ expected: 2, p05: 2, p95: 2, done: 0 })
    expect(report.curve[2].expected).toBeCloseTo(2 + 8 * (1 - (8 / 9) ** 2), 6)
  })

  test('rejects an invalid cluster', async () => {
    expect((await cli(['theory', '--nodes', '1'])).stderr).toContain('must be between 2')
    expect((await cli(['theory', '--exchange', 'post'])).stderr).toContain('must be one of')
  })
})
