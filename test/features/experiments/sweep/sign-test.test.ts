/** The sign test of paired runs: its arithmetic, and how often it is right about simulated clusters. */
import { expect, test } from 'vitest'
import { toBlockResult } from '../../../../src/features/experiments/sweep/block.ts'
import { isClear, judgeCells, judgePairs } from '../../../../src/features/experiments/sweep/sign-test.ts'
import { share, slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { planOf, sweep } from '../../../support/sweep.ts'
import BURSTS from './plans/bursts.json'
import CLOSE_TIMEOUTS from './plans/close-timeouts.json'
import SMALL_LOSS from './plans/small-loss.json'
import UNFINISHED from './plans/unfinished.json'

function kindOf(lower: number, higher: number, equal = 0) {
  const second = [...Array(lower).fill(0), ...Array(higher).fill(2), ...Array(equal).fill(1)]
  return judgePairs(Array(second.length).fill(1), second).kind
}

// The largest minority whose two-sided binomial probability is at most 5 %.
test.each([
  [6, 0],
  [8, 0],
  [9, 1],
  [17, 4],
  [20, 5],
  [100, 39],
  [1000, 468],
  [10_000, 4901],
])('of %i pairs that differ, up to %i may go the other way', (pairs, minority) => {
  expect(kindOf(pairs - minority, minority)).toBe('lower')
  expect(kindOf(minority, pairs - minority, 50)).toBe('higher')
  expect(kindOf(pairs - minority - 1, minority + 1)).toBe('unclear')
})

test('a split of up to 50 pairs is clear exactly if a fair coin gives one as uneven at most 5 % of the time', () => {
  // A row of Pascal's triangle, which counts the ways to get each number of heads.
  let ways = [1, 5, 10, 10, 5, 1]
  for (let pairs = 6; pairs <= 50; pairs++) {
    ways = [...ways, 0].map((count, heads) => count + (ways[heads - 1] ?? 0))
    let asUneven = 0
    for (let minority = 0; minority < pairs / 2; minority++) {
      asUneven += 2 * ways[minority]
      const kind = asUneven / 2 ** pairs <= 0.05 ? 'lower' : 'unclear'
      expect(kindOf(pairs - minority, minority), `${minority} of ${pairs}`).toBe(kind)
    }
  }
})

test('five runs are too few, and five pairs that differ may be chance', () => {
  expect([kindOf(5, 0), kindOf(5, 0, 95), kindOf(0, 0, 6)]).toEqual(['too-few-runs', 'unclear', 'unclear'])
})

test('an unfinished run is behind any finished one, and a run that is still to come has no pair', () => {
  expect(judgePairs([null, null, 1, 1, undefined], [1e9, null, null, undefined, 1])).toMatchObject({
    pairs: 3,
    lower: 1,
    higher: 1,
  })
})

test('runs are paired by trial number, in whatever order their blocks arrive', () => {
  const { plan, found } = sweep(CLOSE_TIMEOUTS)
  const [early, earlyOther, late, lateOther] = found
  const judge = (...blocks) => judgeCells({ plan, found: blocks }, 'allDetected', 0, 1)
  expect(judge(late, earlyOther, early, lateOther)).toEqual({
    kind: 'higher',
    pairs: 20,
    lower: 0,
    higher: 20,
  })
  expect(judge(early, lateOther).pairs).toBe(0)
})

test.each([
  ['spreading', 'allKnow', { name: 'roundMs', values: [100, 300] }, [3, 2], 6],
  ['calm', 'bytes', { name: 'nodes', values: [3, 21] }, [1000, 7000], 0],
])('%s compares %s in a unit that both cells share', (measure, outcome, across, values, higher) => {
  const plan = planOf({ measure, across })
  const found = values.map((value, cell) =>
    toBlockResult(plan, { cell, block: 0 }, Array(6).fill({ [outcome]: value })),
  )
  expect(judgeCells({ plan, found }, outcome, 0, 1)).toMatchObject({ lower: 0, higher })
})

const REPEATS = share(30, 2)

slowTest(
  'it finds real differences with most seeds, and never the wrong way round',
  {
    timeout: TIMEOUT_MS,
  },
  () => {
    const cases = [
      [CLOSE_TIMEOUTS, 'allDetected'],
      [SMALL_LOSS, 'allKnow'],
      [UNFINISHED, 'allKnow'],
    ] as const
    const kinds = cases.flatMap(([plan, outcome]) =>
      Array.from(
        { length: REPEATS },
        (_, at) => judgeCells(sweep({ ...plan, seed: at + 1 }), outcome, 0, 1).kind,
      ),
    )
    expect(kinds).not.toContain('lower')
    expect(kinds.filter((kind) => kind === 'higher').length / kinds.length).toBeGreaterThanOrEqual(0.9)
  },
)

slowTest('it rarely claims a difference between two seeds of one cluster', { timeout: TIMEOUT_MS }, () => {
  const cases = [
    [CLOSE_TIMEOUTS, ['allDetected']],
    [SMALL_LOSS, ['allKnow']],
    [BURSTS, ['falsePositives', 'falseAlarms', 'bytes']],
  ] as const
  const signTests = cases.flatMap(([plan, outcomes]) =>
    Array.from({ length: share(80, 4) }, (_, at) => {
      const results = sweep({ ...plan, trials: 20, across: { name: 'seed', values: [2 * at, 2 * at + 1] } })
      return outcomes.map((outcome) => judgeCells(results, outcome, 0, 1))
    }).flat(),
  )
  expect(signTests.filter(({ lower, higher }) => lower + higher >= 6).length).toBeGreaterThan(
    signTests.length / 2,
  )
  expect(signTests.filter(isClear).length / signTests.length).toBeLessThanOrEqual(0.05)
})
