import { expect, test } from 'vitest'
import { createApi } from '../../../src/app/api/api.ts'
import { openScenarioBranch } from '../../../src/features/course/page/lesson-branch.ts'
import type { Run } from '../../../src/session/session.ts'
import { OUTAGE } from '../../support/incidents.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'
import { scenarioOf } from '../../support/play.ts'
import { openSmallRun } from '../../support/small-run.ts'

async function startedRun(): Promise<Run> {
  const run = openLocalRun(scenarioOf({ nodes: 3 }))
  await run.player.step(2)
  await run.inject({ kind: 'kill', node: 1 })
  run.viewState.dispatch({ type: 'select', node: 1 })
  return run
}

test.each(['closeIncident', 'undo'] as const)('%s returns to the run as it was left', async (close) => {
  const run = await startedRun()
  const before = [run.saved(), stateOf(run).history]
  run.player.play()
  await run.openIncident(OUTAGE)
  expect([run.kind, run.incident, stateOf(run).playing]).toEqual(['incident', OUTAGE, false])
  run.replay?.select(3)
  run.replay?.step(2)
  await run[close]()
  expect([run.kind, run.incident]).toEqual(['trace', null])
  expect([run.saved(), stateOf(run).history]).toEqual(before)
})

test('Redo reopens the incident that Undo closed, in its turn among the other steps', async () => {
  const run = await startedRun()
  await run.act({ kind: 'kill', node: 2, at: 90 })
  await run.undo()
  await run.openIncident(OUTAGE)
  const shown = () => [run.kind, stateOf(run).scenario.actions.length]
  await run.undo()
  await run.undo()
  expect(shown()).toEqual(['trace', 0])
  await run.redo()
  expect(shown()).toEqual(['trace', 1])
  await run.redo()
  expect(shown()).toEqual(['incident', 1])
  await run.undo()
  await run.act({ kind: 'kill', node: 0, at: 90 })
  await run.redo()
  expect(shown()).toEqual(['trace', 2])
})

test.each([
  ['played', startedRun],
  ['unplayed', async () => openLocalRun(scenarioOf({ nodes: 3 }))],
])('after a simulated finding, the logs close to the user’s own %s run', async (_, start) => {
  const run = await start()
  const shown = () => [stateOf(run).scenario, stateOf(run).cursorTick, run.viewState.get()]
  const before = shown()
  await run.openIncident(OUTAGE)
  for (const nodes of [4, 5]) {
    await run.visit({ kind: 'finding', scenario: scenarioOf({ nodes }) })
    await run.player.step(3)
    await run.act({ kind: 'kill', node: 2, at: 1 })
    await Promise.all([run.leave('finding'), run.reopenIncident()])
    expect(run.incident).toBe(OUTAGE)
  }
  await run.closeIncident()
  expect(shown()).toEqual(before)
  expect(stateOf(run).branches[0]?.name).toBeNull()
})

test('the run behind an incident cannot be changed', async () => {
  const run = await startedRun()
  await run.act({ kind: 'kill', node: 2, at: 90 })
  await run.undo()
  const before = run.saved()
  await run.openIncident(OUTAGE)
  const refused = { ok: false, error: { code: 'incident-open' } }
  expect(await run.inject({ kind: 'kill', node: 0 })).toMatchObject(refused)
  expect(await run.edit(0, null)).toMatchObject(refused)
  await run.compare({ changes: [] })
  await run.redo()
  expect(run.saved()).toEqual(before)
})

test('the controls and Reset move the recording that is shown, and no other', async () => {
  const run = await startedRun()
  const { position } = run.controls
  await run.openIncident(OUTAGE)
  await run.reset()
  for (const unit of ['round', 'message', 'event'] as const) await run.controls.skip(1, unit)
  expect(run.replay?.current).toBe(OUTAGE.events[2])
  await run.controls.seek(run.controls.end)
  expect(run.replay?.current).toBe(OUTAGE.events.at(-1))
  await run.closeIncident()
  expect(run.controls.position).toBe(position)
  await run.controls.skip(1, 'round')
  expect(stateOf(run).cursorTick).toBe(3 * run.trace.ticksPerRound)
})

test('opening a scenario closes the incident, which reopens where it was left', async () => {
  const run = await startedRun()
  await run.openIncident(OUTAGE)
  run.replay?.showEvent(2)
  run.replay?.play()
  await run.load({ nodes: 4 })
  expect([run.kind, stateOf(run).branches.length]).toEqual(['trace', 2])
  await run.reopenIncident()
  expect(run.replay?.store.get()).toMatchObject({ count: 3, playing: false })
})

test('a discarded incident leaves the one before it to reopen, and a corrected one is not kept', async () => {
  const run = await startedRun()
  const corrected = { ...OUTAGE }
  await run.openIncident(OUTAGE)
  await run.openIncident(corrected, true)
  expect(stateOf(run).closedReplay).toBeNull()
  await run.openIncident({ ...OUTAGE })
  await run.closeIncident(true)
  await run.reopenIncident()
  expect(run.incident).toBe(corrected)
})

test('a lesson takes the place of an incident, and leaving it brings the incident back', async () => {
  const run = await startedRun()
  const [own, lesson] = [stateOf(run).scenario, scenarioOf({ nodes: 4 })]
  await run.openIncident(OUTAGE)
  await run.visit({ kind: 'lesson' })
  await openScenarioBranch(run, lesson, 'lesson')
  expect(run.kind).toBe('trace')
  await run.leave('lesson', [lesson])
  expect([run.incident, stateOf(run).scenario]).toEqual([OUTAGE, own])
})

test('the API plays an incident in front of a run that has failed', async () => {
  const { run, engines } = openSmallRun()
  await run.player.step(1)
  engines[0]?.listener.failed('boom')
  await run.openIncident(OUTAGE)
  await createApi(openPage(run)).play()
  expect([run.replay?.store.get().playing, stateOf(run).status]).toEqual([true, 'failed'])
})

test('the API plays the incident, and refuses every call that would answer for the run behind it', async () => {
  const run = await startedRun()
  const { load, undo, play, pause, ...others } = createApi(openPage(run))
  await run.openIncident(OUTAGE)
  for (const [name, call] of Object.entries(others))
    await expect((call as () => Promise<unknown>)(), name).rejects.toThrow('Close the logs')
  const playing = () => [run.replay?.store.get().playing, stateOf(run).playing]
  await play()
  expect(playing()).toEqual([true, false])
  await pause()
  expect(playing()).toEqual([false, false])
  await undo()
  expect((await others.state()).nodes).toHaveLength(3)
  await run.reopenIncident()
  await load({ nodes: 5 })
  expect((await others.state()).nodes).toHaveLength(5)
})
