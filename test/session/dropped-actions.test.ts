import { expect, test } from 'vitest'
import { baselineOf, rerunWithBaseline } from '../../src/app/playground/controls/baseline.ts'
import { withProtocol, withSetting } from '../../src/app/playground/controls/changes.ts'
import { adaptActions, settingsDraftOf } from '../../src/app/playground/settings/settings-draft.ts'
import { en } from '../../src/locales/en.ts'
import { describeActions } from '../../src/model/describe-actions.ts'
import { droppedActions } from '../../src/session/dropped-actions.ts'
import { drawAt, openLocalRun, stateOf } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import file from './calls-then-kill.json' with { type: 'json' }

const { rules: _, ...raw } = file
const scenario = scenarioOf(raw)
const droppedIn = (run) => describeActions(droppedActions(run.store.get(), run.registry), scenario.params, en)

test('SWIM drops the chosen calls, shows no earlier figures, and Undo restores the calls', async () => {
  const run = openLocalRun(scenario)
  await drawAt(run, 200)
  await rerunWithBaseline(run, (base) => withProtocol(base, 'swim', run))
  expect(droppedIn(run)).toBe('3 chosen calls')
  expect(baselineOf(run)).toMatchObject({ detection: null, falsePositives: null })
  await run.undo()
  expect(stateOf(run).scenario.actions).toEqual(scenario.actions)
  expect(droppedIn(run)).toBe('')
  await run.redo()
  expect(droppedIn(run)).toBe('3 chosen calls')
})

test('another timeout keeps the calls and the earlier figures', async () => {
  const run = openLocalRun(scenario)
  await drawAt(run, 200)
  await rerunWithBaseline(run, (base) => withSetting(base, 'tFailMs', 3000, run.registry))
  expect(droppedIn(run)).toBe('')
  expect(baselineOf(run).detection).toMatchObject({ node: 3 })
})

test('a smaller cluster drops the actions of the nodes that it lacks', async () => {
  const run = openLocalRun(scenario)
  await run.resize(3)
  expect(droppedIn(run)).toMatch(/^2 chosen calls.* “Kill n3”$/)
})

test('the settings warn that a new loss replaces the one that the slider has started', () => {
  const lossy = scenarioOf({ actions: [{ at: 50, kind: 'loss', percent: 40 }] })
  expect(adaptActions(settingsDraftOf(lossy), lossy).dropped).toEqual([])
  expect(adaptActions({ ...settingsDraftOf(lossy), loss: '10' }, lossy).dropped).toEqual(lossy.actions)
})
