import { expect, test } from 'vitest'
import { detectInLargeCluster } from '../../src/analysis/detect.ts'
import { IS_FULL, nightly, slowTest } from '../support/cases.ts'
import { scenarioOf } from '../support/play.ts'

/** Three hundred failures in a large cluster take half a minute, and longer on a busy machine. */
const LONG_MS = 300_000

const crowdOf = (nodes: number, dialect: string, actions: readonly object[] = []) =>
  scenarioOf({
    protocol: 'swim',
    nodes,
    actions,
    params: {
      dialect,
      acquainted: true,
      pushPullMs: 0,
      tcpPing: false,
      latencyMinTicks: 1,
      latencyMaxTicks: 1,
    },
  })
const meanOf = (periods: readonly (number | null)[]): number =>
  periods.reduce<number>((sum, each) => sum + (each ?? Number.NaN), 0) / periods.length

test('every failure in a large-cluster trial is detected', () => {
  const { found, quiet } = detectInLargeCluster(crowdOf(IS_FULL ? 64 : 24, 'paper'), {
    trials: 2,
    rounds: 60,
    quietRounds: 3,
  })
  expect(found.map(({ isOver }) => isOver)).toEqual(Array(2).fill(true))
  for (const { firstSuspicion, firstDead, allDead } of found) {
    expect(firstSuspicion).toBeLessThan(firstDead ?? 0)
    expect(firstDead).toBeLessThanOrEqual(allDead ?? 0)
  }
  expect(quiet.messages).toEqual({ sent: 2, received: 2 })
})

slowTest('a cluster whose halves presume each other dead gives no trial', () => {
  const halves = crowdOf(16, 'paper', [{ at: 0, kind: 'partition', members: '0-7' }])
  expect(detectInLargeCluster(halves, { trials: 2, rounds: 60, quietRounds: 1 }).found).toEqual([])
})

slowTest(
  'a timeout that is too short for the size gives no trial, and a sufficient one no early detection',
  () => {
    const trialsWith = (tFailMs: number) =>
      detectInLargeCluster(scenarioOf({ nodes: 128, params: { tFailMs } }), {
        trials: 4,
        rounds: 100,
        quietRounds: 1,
      }).found
    expect(trialsWith(2500)).toEqual([])
    const found = trialsWith(10_000)
    expect(found).toHaveLength(4)
    for (const { firstDetected } of found) expect(firstDetected).toBeGreaterThan(30)
  },
)

// Spreading a death costs memberlist many messages, so its cluster is smaller.
nightly.each([
  [1000, 'paper'],
  [256, 'memberlist'],
])(
  'the first of %i detects a failure after e / (e − 1) periods: %s',
  (nodes, dialect) => {
    const { found } = detectInLargeCluster(crowdOf(nodes, dialect), {
      trials: 300,
      rounds: 9,
      quietRounds: 1,
    })
    const [mean, expected] = [
      meanOf(found.map(({ firstDetection }) => firstDetection)),
      Math.E / (Math.E - 1),
    ]
    // The standard deviation of one trial is 0.96.
    expect(Math.abs(mean - expected)).toBeLessThan((4 * 0.96) / Math.sqrt(found.length))
  },
  LONG_MS,
)
