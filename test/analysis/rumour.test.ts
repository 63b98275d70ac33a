/**
 * Reproduces tables 1, 2 and 3 of Demers et al. (1987) for 1,000 nodes: s within 10 %, m within 5 % and the
 * last delivery within half a cycle, plus the sampling error of so few trials. TEST_SAMPLE=10 runs ten times as
 * many.
 */
import { describe, expect, test } from 'vitest'
import { measureRumour } from '../../src/analysis/rumour.ts'
import type { Summary } from '../../src/analysis/statistics.ts'
import type { Params } from '../../src/sim/core/parameters/parameter.ts'
import { nightly, share, TIMEOUT_MS } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

const NODES = 1000
/** A smaller residue needs more trials to be observed. */
const TRIALS = 20

interface Row {
  readonly k: number
  readonly s: number
  readonly m: number
  readonly tLast: number
  readonly trials?: number
}

const TABLES: readonly { readonly name: string; readonly params: object; readonly rows: readonly Row[] }[] = [
  {
    name: 'table 1: push, feedback, counter',
    params: { exchange: 'push', feedback: true, interest: 'counter' },
    rows: [
      { k: 1, s: 0.18, m: 1.7, tLast: 16.8 },
      { k: 2, s: 0.037, m: 3.3, tLast: 16.9 },
      { k: 3, s: 0.011, m: 4.5, tLast: 17.4 },
    ],
  },
  {
    name: 'table 2: push, blind, coin',
    params: { exchange: 'push', feedback: false, interest: 'coin' },
    rows: [
      { k: 1, s: 0.96, m: 0.04, tLast: 38 },
      { k: 2, s: 0.2, m: 1.6, tLast: 33 },
      { k: 3, s: 0.06, m: 2.8, tLast: 32 },
    ],
  },
  {
    name: 'table 3: pull, feedback, counter',
    params: { exchange: 'pull', feedback: true, interest: 'counter' },
    rows: [
      { k: 1, s: 3.1e-2, m: 2.7, tLast: 17.6 },
      { k: 2, s: 5.8e-4, m: 4.5, tLast: 15.4, trials: 2 * TRIALS },
      { k: 3, s: 4e-6, m: 6.1, tLast: 14.0 },
    ],
  },
]

const NOISE = 4
/** The minimum standard deviation of m and of the last delivery, since a few trials may agree by chance. */
const MIN_SD = { m: 0.03, tLast: 1.2 }

/** A small residue has the variance of a rare event, even if a few trials show none. */
const rareSd = (s: number): number => Math.sqrt(s / NODES)
/** The allowed distance of a mean from the published value: a fixed tolerance plus sampling error. */
const toleranceFor = (tolerance: number, sd: number, trials: number): number =>
  tolerance + (NOISE * sd) / Math.sqrt(trials)
/** Whether this many trials can tell the residue from zero. */
const showsNone = (s: number, trials: number): boolean => toleranceFor(0.1 * s, rareSd(s), trials) < s

function expectPrinted(
  { mean, sd }: Summary,
  printed: number,
  tolerance: number,
  minSd: number,
  trials: number,
): void {
  const limit = toleranceFor(tolerance, Math.max(sd, minSd), trials)
  expect(Math.abs(mean - printed), `${mean}, printed ${printed}`).toBeLessThanOrEqual(limit)
}

describe.each(TABLES)('$name', ({ params, rows }) => {
  for (const { k, s, m, tLast, trials: full = TRIALS } of rows) {
    const trials = share(full, full)
    nightly(
      `k = ${k}, ${trials} trials: ${showsNone(s, trials) ? s : `no more than ${s}`} are left over, at the cost and in the time that are printed`,
      () => {
        const found = measureRumour(NODES, trials, 1, { ...params, k } as Params)
        if (!found.ok) throw new Error(found.error.code)
        expectPrinted(found.value.s, s, 0.1 * s, rareSd(s), trials)
        expectPrinted(found.value.m, m, 0.05 * m, MIN_SD.m, trials)
        expectPrinted(found.value.tLast, tLast, 0.5, MIN_SD.tLast, trials)
      },
      TIMEOUT_MS,
    )
  }
})

test('there are enough trials to tell every residue from zero, except four in a million', () => {
  const untold = TABLES.flatMap(({ rows }) => rows.filter(({ s, trials = TRIALS }) => !showsNone(s, trials)))
  expect(untold.map(({ s }) => s)).toEqual([4e-6])
})

describe('the command', () => {
  const rumour = (...words: string[]) => cli(['rumour', '--nodes', '50', '--trials', '3', ...words])

  test('prints one object with the settings and results', async () => {
    const report = JSON.parse((await rumour('--exchange', 'pull', '--k', '2')).stdout)
    expect(report).toMatchObject({
      nodes: 50,
      exchange: 'pull',
      feedback: true,
      interest: 'counter',
      k: 2,
      trials: 3,
    })
    expect(Object.keys(report).slice(-3)).toEqual(['s', 'm', 'tLast'])
    expect(JSON.parse((await rumour('--blind', '--coin')).stdout)).toMatchObject({
      feedback: false,
      interest: 'coin',
    })
    expect(JSON.parse((await rumour('--feedback', '--counter')).stdout)).toEqual(
      JSON.parse((await rumour()).stdout),
    )
  })

  test('is deterministic and depends on the seed', async () => {
    expect((await rumour('--seed', '5')).stdout).toBe((await rumour('--seed', '5')).stdout)
    expect((await rumour('--seed', '5')).stdout).not.toBe((await rumour('--seed', '6')).stdout)
  })

  test('rejects contradictory options', async () => {
    expect((await rumour('--feedback', '--blind')).code).toBe(2)
    expect((await rumour('--counter', '--coin')).stderr).toContain('coin')
  })
})
