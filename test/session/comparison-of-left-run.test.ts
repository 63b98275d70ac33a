/** What becomes of a comparison when another run opens. */
import { expect, test } from 'vitest'
import { comparisonScenario, readComparison } from '../../src/session/comparison/comparison.ts'
import { scenarioOf } from '../support/play.ts'
import { openSmallRun } from '../support/small-run.ts'

const SWIM = scenarioOf({ protocol: 'swim', nodes: 4, actions: [{ kind: 'kill', node: 1, at: 30 }] })

async function comparing(name: string, value: number) {
  const { run } = openSmallRun()
  const twin = { changes: [{ name, value }], without: [], also: [], both: true }
  await run.compare(twin)
  const { scenario } = run.store.get()
  expect(comparisonScenario(scenario, readComparison(twin, run.registry), run.registry).ok).toBe(true)
  return { run, twin }
}

test.each([
  ['tFailMs', 3000],
  ['seed', 99],
])(
  'a simulated finding opens without the comparison of %s, which returns with its run',
  async (name, value) => {
    const { run, twin } = await comparing(name, value)
    await run.visit({ kind: 'finding', scenario: SWIM })
    expect(run.viewState.get()).toMatchObject({ twin: null, view: 'graph' })
    await run.leave('finding')
    expect(run.viewState.get()).toMatchObject({ twin, view: 'compare' })
  },
)

test('loading a run that lacks the compared setting ends the comparison, and Undo restores it', async () => {
  const { run, twin } = await comparing('tFailMs', 3000)
  await run.load(SWIM)
  expect(run.viewState.get()).toMatchObject({ twin: null, view: 'graph' })
  await run.undo()
  expect(run.viewState.get()).toMatchObject({ twin, view: 'compare' })
})

test('so does switching to a branch that lacks it', async () => {
  const { run, twin } = await comparing('tFailMs', 3000)
  await run.load(SWIM)
  await run.switchBranch(0)
  await run.compare(twin)
  await run.switchBranch(1)
  expect(run.viewState.get().twin).toBeNull()
})

test('a run that has the compared setting keeps the comparison', async () => {
  const { run, twin } = await comparing('tFailMs', 3000)
  await run.load({ ...run.store.get().scenario, seed: 99 })
  expect(run.viewState.get().twin).toEqual(twin)
})
