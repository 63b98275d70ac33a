/** A run announces every change of what it shows, and only then. */
import { expect, test, vi } from 'vitest'
import { OUTAGE } from '../support/incidents.ts'
import { openLocalCluster } from '../support/local-cluster.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { SMALL_REGISTRY } from './samples/stub-cluster.ts'

async function isAnnounced(run, change) {
  const before = run.changes.get()
  await change()
  return run.changes.get() > before
}

async function restingRun(options = {}) {
  const run = openLocalRun(scenarioOf({ nodes: 8 }), options)
  await drawAt(run, 3 * run.trace.ticksPerRound)
  return run
}

test.each([
  ['a selection', (run) => run.viewState.dispatch({ type: 'select', node: 1 })],
  ['a new speed', (run) => run.player.setSpeed(4)],
  ['a renamed branch', (run) => run.rename(0, 'mine')],
  ['an action in the past', (run) => run.act({ kind: 'kill', node: 1, at: 5 })],
  [
    'fetched details',
    (run) => {
      run.details.prefetch(1)
      return run.details.idle()
    },
  ],
])('%s is announced', async (_, change) => {
  const run = await restingRun()
  expect(await isAnnounced(run, () => change(run))).toBe(true)
})

test('drawing a run at rest announces nothing', async () => {
  const run = await restingRun()
  expect(await isAnnounced(run, () => run.player.draw(16, true))).toBe(false)
})

test('a move within one tick is announced, though no store changes', async () => {
  const run = await restingRun()
  await run.player.step(1)
  const state = run.player.store.get()
  expect(await isAnnounced(run, () => run.player.draw(1, true))).toBe(true)
  expect(run.player.store.get()).toBe(state)
})

test('an incident’s replay is announced, also after it was reopened', async () => {
  const run = await restingRun()
  await run.openIncident(OUTAGE)
  expect(await isAnnounced(run, () => run.controls.step(1))).toBe(true)
  await run.closeIncident()
  await run.reopenIncident()
  expect(await isAnnounced(run, () => run.replay?.select(1))).toBe(true)
})

test('a large cluster’s sample for another member is announced when it arrives', async ({
  onTestFinished,
}) => {
  const cluster = openLocalCluster(1)
  onTestFinished(() => cluster.dispose())
  const run = await restingRun({ registry: SMALL_REGISTRY, startWorkers: () => cluster })
  run.viewState.dispatch({ type: 'highlight', member: 1 })
  const members: unknown[] = []
  run.changes.watch(() => members.push(run.samples?.current?.member))
  await vi.waitFor(() => expect(members).toContain(1))
})
