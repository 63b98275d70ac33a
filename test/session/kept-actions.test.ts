import { expect, test } from 'vitest'
import { baselineOf, rerunWithBaseline } from '../../src/app/playground/controls/baseline.ts'
import { withSetting } from '../../src/app/playground/controls/changes.ts'
import { adaptActions, settingsDraftOf } from '../../src/app/playground/settings/settings-draft.ts'
import { drawAt, openLocalRun, stateOf } from '../support/open-run.ts'
import { openPage } from '../support/page.ts'
import { scenarioOf } from '../support/play.ts'
import file from './calls-then-kill.json' with { type: 'json' }

const { rules: _, ...raw } = file
const scenario = scenarioOf(raw)

test('another timeout keeps every action, also a call or a fault on one message, and the earlier figures', async () => {
  const run = openLocalRun(scenario)
  await run.act({ at: 10, kind: 'drop', from: 0, seq: 1 })
  const { actions } = stateOf(run).scenario
  await drawAt(run, 200)
  const page = openPage(run)
  await rerunWithBaseline(page, (base) => withSetting(base, 'tFailMs', 3000, run.registry))
  expect(stateOf(run).scenario).toMatchObject({ params: { tFailMs: 3000 }, actions })
  expect(baselineOf(page).detection).toMatchObject({ node: 3 })
  expect(baselineOf(openPage(run)), 'another page has its own').toBeNull()
})

test('the settings warn that a new loss replaces the one that the slider has started', () => {
  const lossy = scenarioOf({ actions: [{ at: 50, kind: 'loss', percent: 40 }] })
  expect(adaptActions(settingsDraftOf(lossy), lossy).dropped).toEqual([])
  expect(adaptActions({ ...settingsDraftOf(lossy), loss: '10' }, lossy).dropped).toEqual(lossy.actions)
})
