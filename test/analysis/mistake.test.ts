/** Tests the `mistake` command. The recursion's own tables are tested with sim/core. */
import { describe, expect, test } from 'vitest'
import { cli } from '../support/cli.ts'

const mistake = (...words: string[]) => cli(['mistake', ...words])

describe('the mistake command', () => {
  test('prints the required T_fail, matching the paper', async () => {
    const report = JSON.parse((await mistake('--nodes', '50')).stdout)
    expect(report).toMatchObject({ nodes: 50, failed: 0, loss: 0, tfailRounds: 24 })
    expect(report.roundsNeeded['1e-3']).toBeCloseTo(20.9, 1)
    expect(report.roundsNeeded['1e-6']).toBeCloseTo(28.2, 1)
    // The default of 24 rounds lies between those two.
    expect(report.mistake).toBeLessThan(1e-3)
    expect(report.mistake).toBeGreaterThan(1e-6)
    // Twenty rounds are slightly fewer than the 20.9 that a probability of 0.001 requires.
    const shorter = JSON.parse((await mistake('--nodes', '50', '--tfail-rounds', '20')).stdout)
    expect(shorter.mistake).toBeGreaterThan(1e-3)
    expect(shorter.mistake).toBeLessThan(1e-2)
  })

  test('accounts for failed members and message loss', async () => {
    const { roundsNeeded } = JSON.parse(
      (await mistake('--nodes', '100', '--failed', '1', '--loss', '5')).stdout,
    )
    expect(roundsNeeded['1e-6']).toBeCloseTo(32.4, 1)
  })

  test('states a bound for a tiny probability, which is never 0', async () => {
    const computed = await mistake('--nodes', '16', '--tfail-rounds', '40')
    expect(JSON.parse(computed.stdout).mistake / 1e-13).toBeCloseTo(1.3, 1)
    expect(computed.stderr).toBe('')
    const bounded = await mistake('--nodes', '16', '--tfail-rounds', '45')
    expect(JSON.parse(bounded.stdout).mistake).toBe(1e-15)
    expect(bounded.stderr).toContain('below 1e-15')
  })

  test('computes with a loss below 1%', async () => {
    const at = async (loss: string): Promise<number> =>
      JSON.parse((await mistake('--loss', loss)).stdout).mistake
    expect(await at('0.5%')).toBeGreaterThan(await at('0'))
    expect(await at('0.5%')).toBeLessThan(await at('1'))
  })

  test('rejects a cluster in which no false positive is possible', async () =>
    expect((await mistake('--nodes', '3', '--failed', '2')).stderr).toContain('failed'))
})
