/** Checks that the experiments reproduce published figures and independent simulations. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { measureStaleness } from '../../src/analysis/false-positives.ts'
import { measureSpread } from '../../src/analysis/spread.ts'
import { nightly, share, slowTest, TIMEOUT_MS } from '../support/cases.ts'

interface Row {
  readonly n: number
  readonly mean_rounds: number
  readonly sd: number
}

const figures = JSON.parse(readFileSync(join(import.meta.dirname, 'figures.json'), 'utf8')) as {
  readonly spread: { readonly rows: Readonly<Record<string, readonly Row[]>> }
  readonly false_staleness: { readonly rows: readonly { readonly n: number; readonly share: number }[] }
}

const gossip = { spread: 'gossip', fanout: 1, snapshot: false, stagger: false }
const ways = {
  'push-sync': { ...gossip, exchange: 'push' },
  'pull-sync': { ...gossip, exchange: 'pull' },
  'pushpull-sync': { ...gossip, exchange: 'push-pull', snapshot: true },
  'push-async-periodic': { ...gossip, exchange: 'push', stagger: true },
}
/** As many trials as a test has time for. The tolerance shrinks with more. */
const TRIALS = new Map([
  [10, 300],
  [32, 80],
  [100, 16],
])

function spreadOf(
  nodes: number,
  trials: number,
  params: Readonly<Record<string, string | number | boolean>>,
) {
  const measured = measureSpread(nodes, trials, 1, params)
  if (!measured.ok) throw new Error(measured.error.code)
  return measured.value
}

for (const [row, params] of Object.entries(ways))
  describe(`rounds until every node has one timestamp, ${row}`, () => {
    for (const { n, mean_rounds, sd } of figures.spread.rows[row] ?? []) {
      const maxTrials = TRIALS.get(n)
      if (maxTrials === undefined) continue
      const trials = share(maxTrials)
      nightly(
        `are ${mean_rounds} for ${n} nodes`,
        () => {
          const { mean } = spreadOf(n, trials, params)
          expect(Math.abs(mean - mean_rounds)).toBeLessThanOrEqual((4 * sd) / Math.sqrt(trials))
        },
        TIMEOUT_MS,
      )
    }
  })

describe('the spread of a timestamp', () => {
  test('takes no rounds with one node, one with two nodes, and one by broadcast', () => {
    expect(spreadOf(2, 10, ways['push-sync'])).toMatchObject({ mean: 1, sd: 0, quantiles: { p95: 1 } })
    expect(spreadOf(20, 10, { ...gossip, exchange: 'push', spread: 'broadcast' })).toMatchObject({
      mean: 1,
      sd: 0,
    })
  })

  slowTest('varies among three nodes: push takes two rounds, three, or more', () => {
    // The origin infects one of two; then both senders miss the third with probability 1/4.
    const expected = 1 + 1 / (1 - 1 / 4)
    const trials = 1000
    const { mean, sd } = spreadOf(3, trials, ways['push-sync'])
    expect(Math.abs(mean - expected)).toBeLessThan((4 * sd) / Math.sqrt(trials))
  })

  slowTest('is faster when a reply carries what the call has just brought', () => {
    const trials = 60
    const fast = spreadOf(50, trials, { ...gossip, exchange: 'push-pull' })
    const published = spreadOf(50, trials, ways['pushpull-sync'])
    const tolerance = 0.25
    expect(Math.abs(fast.mean - 5.0)).toBeLessThan(tolerance)
    expect(Math.abs(published.mean - 5.7)).toBeLessThan(tolerance)
    expect(fast.mean).toBeLessThan(published.mean)
  })
})

const ROUNDS = 800

describe('the fraction of healthy pairs marked stale at T_fail = 5 rounds', () => {
  for (const { n, share } of figures.false_staleness.rows.filter(({ n: nodes }) => nodes >= 8 && nodes < 100))
    slowTest(
      `is ${share} for ${n} nodes`,
      () => {
        const measured = measureStaleness(n, 5, ROUNDS, 1)
        if (!measured.ok) throw new Error(measured.error.code)
        expect(Math.abs(measured.value.share / share - 1)).toBeLessThan(0.08)
      },
      TIMEOUT_MS,
    )

  test('is zero when T_fail is long', () => {
    expect(measureStaleness(10, 60, 200, 1)).toMatchObject({ value: { share: 0 } })
  })
})
