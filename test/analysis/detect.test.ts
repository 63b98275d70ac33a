/** Checks detection times against the SWIM paper and a real memberlist 0.2.2 cluster. */
import { describe, expect, test } from 'vitest'
import type { DetectReport } from '../../src/analysis/detect.ts'
import { PROTOCOLS } from '../../src/sim/protocols/registry.ts'
import { IS_FULL, nightly, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

const detect = async (line: string): Promise<DetectReport> => {
  const { stdout, stderr } = await cli(`detect ${line}`)
  const report = JSON.parse(stdout) as DetectReport
  const warning = `^warning: The times leave out ${report.unhealthy} of ${report.trials} trials[^\\n]*$`
  expect(stderr).toMatch(new RegExp(report.unhealthy > 0 ? warning : '^$'))
  return report
}
const within = (found: number | undefined, wanted: number, percent: number): void => {
  expect(found).toBeGreaterThan(wanted * (1 - percent / 100))
  expect(found).toBeLessThan(wanted * (1 + percent / 100))
}

describe('a simulated memberlist cluster detects failures like a real one', () => {
  slowTest(
    'of eight members: the first after 2.07 periods, all after 6.22',
    async () => {
      // Late nacks make a rare trial very long, so the standard deviation needs many.
      const trials = 1000
      const { firstSuspicion, allDead, unfinished } = await detect(
        `--protocol swim --nodes 8 --trials ${trials} --seed 1 --param dialect=memberlist --quiet-rounds 1`,
      )
      within(firstSuspicion?.mean, 2.07, 10)
      within(allDead?.mean, 6.22, 10)
      // One trial of the real cluster had a standard deviation of 0.71 in both.
      for (const { sd } of [firstSuspicion, allDead] as { sd: number }[]) {
        expect(sd).toBeGreaterThan(0.5)
        expect(sd).toBeLessThan(1.1)
      }
      expect(unfinished).toBe(0)
    },
    TIMEOUT_MS,
  )

  slowTest(
    'with three nodes, where none can confirm, the suspicion timeout is the minimum',
    async () => {
      const { firstSuspicion, firstDead } = await detect(
        '--protocol swim --nodes 3 --trials 60 --param dialect=memberlist --quiet-rounds 1',
      )
      expect((firstDead?.mean ?? 0) - (firstSuspicion?.mean ?? 0)).toBeCloseTo(4, 2)
    },
    TIMEOUT_MS,
  )
})

describe('SWIM with lock-step periods and random targets', () => {
  for (const [nodes, periods, when] of [
    [4, 1.421, slowTest],
    [8, 1.515, nightly],
    [32, 1.567, nightly],
  ] as const)
    when(
      `detects a failure among ${nodes} nodes in the ${periods}th period on average`,
      async () => {
        const trials = 2000
        const { firstDetection } = await detect(
          `--protocol swim --nodes ${nodes} --trials ${trials} --rounds 9 --quiet-rounds 1`,
        )
        within(firstDetection?.mean, periods, 3)
      },
      3 * TIMEOUT_MS,
    )

  slowTest(
    'costs each member two messages per period, whatever the cluster size and the number of indirect probes',
    async () => {
      for (const nodes of [4, 16, 32])
        for (const helpers of [1, 3]) {
          const line = `--protocol swim --nodes ${nodes} --trials 1 --param indirectChecks=${helpers}`
          const { messagesPerNodePeriod, falseAlarmsPerNodeHour } = await detect(
            `${line} --rounds 1 --quiet-rounds ${IS_FULL ? 200 : 40}`,
          )
          expect(messagesPerNodePeriod).toEqual({ sent: 2, received: 2 })
          expect(falseAlarmsPerNodeHour).toBe(0)
        }
    },
    TIMEOUT_MS,
  )

  test(
    'sets the suspicion timeout to three periods per unit of the logarithm',
    async () => {
      const { firstSuspicion, firstDead } = await detect(
        `--protocol swim --nodes 8 --trials ${IS_FULL ? 20 : 5} --quiet-rounds 1 --param suspicionMult=3`,
      )
      // ⌈ln 9⌉ = 3.
      expect((firstDead?.mean ?? 0) - (firstSuspicion?.mean ?? 0)).toBeCloseTo(9, 2)
    },
    TIMEOUT_MS,
  )
})

describe('the detect experiment', () => {
  slowTest(
    'works with every protocol',
    async () => {
      for (const { name, beliefs } of PROTOCOLS) {
        const report = await detect(`--protocol ${name} --nodes 5 --trials 2 --quiet-rounds 20`)
        expect(report, name).toMatchObject({ protocol: name, nodes: 5, trials: 2, seed: 1 })
        const notices = beliefs.length > 1
        expect(report.firstSuspicion === null, name).toBe(!notices)
        // If a protocol only suspects, a failure is detected once all suspect it. The rumour protocol detects
        // nothing.
        expect(report.unhealthy, name).toBe(0)
        expect(report.unfinished, name).toBe(notices ? 0 : 2)
        expect(report.messagesPerNodePeriod.sent, name).toBeGreaterThanOrEqual(notices ? 1 : 0)
      }
    },
    TIMEOUT_MS,
  )

  test('matches T_fail and T_cleanup when nothing else matters', async () => {
    const { firstSuspicion, allSuspicion, allDead } = await detect(
      '--protocol timestamps --nodes 5 --trials 20 --param tFailMs=2500 --quiet-rounds 1',
    )
    // The last timestamp is half a period old when its node dies, at a random moment.
    expect(firstSuspicion?.mean).toBeCloseTo(10 - 0.5, 0)
    expect(allSuspicion?.mean).toBe(firstSuspicion?.mean)
    expect(allDead?.mean).toBeCloseTo(20 - 0.5, 0)
  })

  slowTest('finds false positives under message loss', async () => {
    const line = '--protocol swim --nodes 8 --trials 1 --rounds 1 --quiet-rounds 300'
    expect((await detect(line)).falseAlarmsPerNodeHour).toBe(0)
    const { falseAlarmsPerNodeHour, falseDeathsPerNodeHour } = await detect(
      `${line} --loss 20 --param indirectChecks=0`,
    )
    expect(falseAlarmsPerNodeHour).toBeGreaterThan(100)
    expect(falseDeathsPerNodeHour).toBeLessThan((falseAlarmsPerNodeHour ?? 0) / 10)
    // Without suspicion, a member has no chance to refute.
    const rash = await detect(`${line} --loss 20 --param indirectChecks=0 --param suspicion=false`)
    expect(rash.falseDeathsPerNodeHour).toBeGreaterThan(100)
  })

  test.each([
    ['a timeout that is too short', '--nodes 32 --param tFailMs=1500'],
    ['verdicts that come and go in each round', '--protocol all-to-all --nodes 4 --param tFailMs=200'],
    ['members that never learn of each other', '--nodes 4 --param tFailMs=1'],
  ])('reports no detection time for a cluster with %s', async (_, line) => {
    expect(await detect(`${line} --trials 5 --quiet-rounds 1`)).toMatchObject({
      unhealthy: 5,
      unfinished: 0,
      firstDetected: null,
      firstSuspicion: null,
      firstDetection: null,
      allDetected: null,
    })
  })

  test('measures the healthy trials of a cluster that has occasional false positives', async () => {
    const { unhealthy, allDetected } = await detect('--trials 20 --quiet-rounds 1 --param tFailMs=2250')
    expect(unhealthy).toBeGreaterThan(0)
    expect(unhealthy).toBeLessThan(20)
    expect(allDetected?.mean).toBeGreaterThan(8)
  })

  test('counts the false positives that remain from the warm-up', async () => {
    const report = await detect('--nodes 24 --trials 1 --quiet-rounds 1 --param tFailMs=500')
    // More than half of a node's entries are wrong, although few of them change in one round.
    const halfOfEntries = (23 / 2) * (3600 / 0.25)
    expect(report.falsePositivesPerNodeHour).toBeGreaterThan(halfOfEntries)
    expect(report.falseAlarmsPerNodeHour).toBeGreaterThan(halfOfEntries)
    expect(report.falseDeathsPerNodeHour).toBeGreaterThan(halfOfEntries)
  })

  test('waits for a long timeout, unless --rounds limits it', async () => {
    const line = '--nodes 3 --trials 1 --quiet-rounds 1 --param tFailMs=60000'
    expect((await detect(line)).unfinished).toBe(0)
    expect((await detect(`${line} --rounds 200`)).unfinished).toBe(1)
  })

  test('is deterministic and depends on the seed', async () => {
    const line = 'detect --protocol swim --nodes 4 --trials 5 --quiet-rounds 5'
    expect((await cli(line)).stdout).toBe((await cli(line)).stdout)
    expect((await cli(`${line} --seed 2`)).stdout).not.toBe((await cli(`${line} --seed 3`)).stdout)
  })

  test('reports an invalid parameter', async () => {
    const stderrOf = async (line: string) => (await cli(`detect --protocol swim ${line}`)).stderr
    expect(await stderrOf('--param')).toContain('missing')
    expect(await stderrOf('--param dialect')).toContain('missing')
    expect(await stderrOf('--param dialect=latin')).toContain('paper, memberlist')
    expect(await stderrOf('--param tFailMs=3')).toContain('tFailMs')
    expect(await stderrOf('--param __proto__=3')).toContain('__proto__')
    expect(await stderrOf('--param probeTimeoutMs=2000')).toContain('probeTimeoutMs')
    expect(await stderrOf('--protocol raft')).toContain('must be one of')
    expect((await cli('spread --param fanout=3')).stderr).toContain('unknown')
  })
})
