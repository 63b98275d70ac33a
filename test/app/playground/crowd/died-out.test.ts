import { expect, test } from 'vitest'
import { summariseCrowd } from '../../../../src/app/playground/crowd/summary.ts'
import type { CrowdState, RoundSample } from '../../../../src/session/crowd/crowd.ts'
import { columnFrom, openCrowdHere } from '../../../support/crowd.ts'
import { scenarioOf } from '../../../support/play.ts'

const ROUNDS = 40

/** Returns the rumour's reported status in each round. */
async function accountsOf(said: object) {
  const scenario = scenarioOf({ protocol: 'rumour', nodes: 64, ...said })
  const crowd = openCrowdHere(1)
  const samples: RoundSample[] = []
  for (let rounds = 0; rounds <= ROUNDS; rounds++) samples.push(await columnFrom(crowd, { scenario, rounds }))
  crowd.dispose()
  const state = { scenario, marks: [0], samples, theory: null } as unknown as CrowdState
  return samples.map((sample) => summariseCrowd(state, sample))
}

test.each([false, true])(
  'no node hears a rumour after it is reported to have died out, staggered: %s',
  async (stagger) => {
    const accounts = await accountsOf({ params: { stagger } })
    const after = accounts.slice(accounts.findIndex(({ hasDiedOut }) => hasDiedOut))
    expect(after.length).toBeGreaterThan(1)
    expect(new Set(after.map(({ counts, hasDiedOut }) => `${counts.having} ${hasDiedOut}`)).size).toBe(1)
  },
)

test('a rumour whose only spreader is paused has not died out', async () => {
  const accounts = await accountsOf({ actions: [{ at: 0, kind: 'freeze', node: 0, forTicks: 100 }] })
  expect(accounts[8]).toMatchObject({ hasDiedOut: false, counts: { having: 1 } })
})

test('a rumour that stays in flight for several rounds has not died out', async () => {
  const params = { latencyMinTicks: 60, latencyMaxTicks: 60, feedback: false, k: 1 }
  const accounts = await accountsOf({ params })
  expect(accounts.at(-1)?.counts.having).toBeGreaterThan(accounts[5]?.counts.having ?? 0)
  expect(accounts[5]?.hasDiedOut).toBe(false)
})
