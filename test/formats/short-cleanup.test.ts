/** Many courses count T_cleanup from the end of T_fail, so they write 0 for "no cleanup delay". */
import { expect, test } from 'vitest'
import { simulate } from '../../src/index.ts'
import { cli } from '../support/cli.ts'

const ADVICE = /tCleanupMs counts from the last heartbeat.*For no cleanup delay, set it equal to tFailMs/

test.each([
  ['timestamps', 0],
  ['timestamps', 2000],
  ['heartbeats', 0],
  ['heartbeats', 2000],
])('%s says how to write a T_cleanup of %i', async (protocol, tCleanupMs) => {
  const scenario = { protocol, params: { tFailMs: 5000, tCleanupMs } }
  const refused = { code: 2, stderr: expect.stringMatching(ADVICE) }
  expect(await cli('run -', { stdin: JSON.stringify(scenario) })).toMatchObject(refused)
  expect(await cli(`detect --protocol ${protocol} --param tCleanupMs=${tCleanupMs}`)).toMatchObject(refused)
  expect(() => simulate(scenario)).toThrow(ADVICE)
})

test('so does a plan that varies it', async () => {
  const plan = { measure: 'calm', across: { name: 'tCleanupMs', values: [0, 10_000] } }
  expect((await cli('check -', { stdin: JSON.stringify(plan) })).stderr).toMatch(ADVICE)
})

test('the advice works, and a value that is too long still gets its range', () => {
  const params = { tFailMs: 5000, tCleanupMs: 5000 }
  const [death] = simulate({ params, actions: [{ at: 200, kind: 'kill', node: 3 }] }).killed
  expect(death?.allDeadRound).toBe(death?.allDetectedRound)
  expect(() => simulate({ params: { tCleanupMs: 3e9 } })).toThrow('must be between')
})
