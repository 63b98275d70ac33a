/** Tests the `mistake` command. The recursion's own tables are tested with sim/core. */
import { describe, expect, test } from 'vitest'
import { cli } from '../support/cli.ts'

const mistake = (...words: string[]) => cli(['mistake', ...words])

describe('the mistake command', () => {
  test('prints the required T_fail, matching the paper', async () => {
    const report = JSON.parse((await mistake('--nodes', '50')).stdout)
    expect(report).toMatchObject({ nodes: 50, failed: 0, loss: 0, tfailRounds: 20 })
    expect(report.roundsNeeded['1e-3']).toBeCloseTo(20.9, 1)
    expect(report.roundsNeeded['1e-6']).toBeCloseTo(28.2, 1)
    // Twenty rounds are slightly fewer than the 20.9 that a probability of 0.001 requires.
    expect(report.mistake).toBeGreaterThan(1e-3)
    expect(report.mistake).toBeLessThan(1e-2)
  })

  test('accounts for failed members and message loss', async () => {
    const { roundsNeeded } = JSON.parse(
      (await mistake('--nodes', '100', '--failed', '1', '--loss', '5')).stdout,
    )
    expect(roundsNeeded['1e-6']).toBeCloseTo(32.4, 1)
  })

  test('rejects a cluster in which no false positive is possible', async () =>
    expect((await mistake('--nodes', '3', '--failed', '2')).stderr).toContain('failed'))
})
