import { expect, test } from 'vitest'
import { lossAt, lossAtCursor, lossEdits } from '../../../../src/app/playground/controls/loss.ts'
import { draftToScenario, settingsDraftOf } from '../../../../src/app/playground/settings/settings-draft.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { isConverged } from '../../../../src/sim/trace/queries/detection.ts'
import { falsePositivesAt } from '../../../../src/sim/trace/queries/verdicts.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { digestOf, play, scenarioOf } from '../../../support/play.ts'
import { experimentFor } from '../../../support/race.ts'
import { planOf } from '../../../support/sweep.ts'

async function slide(run, tick, percents, gesture = {}) {
  await run.player.seek(tick)
  for (const percent of percents)
    await run.reviseBy((_, now) => lossEdits(run.schedule, now, percent), gesture)
}
const lossesOf = (run, ticks) => ticks.map((tick) => lossAt(run.schedule, tick))

test('total loss causes false positives from the cursor on, and the cluster recovers without it', async () => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await slide(run, 180, [100])
  expect(isConverged(run.frameAtCursor())).toBe(true)
  await slide(run, 280, [0])
  expect(falsePositivesAt(run.trace, 280).givenUp).toBe(20)
  await run.player.seek(400)
  expect(isConverged(run.frameAtCursor())).toBe(true)
  expect(lossesOf(run, [179, 180, 279, 280])).toEqual([0, 100, 100, 0])
})

test('a gesture is one undo step until the cursor moves', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const gesture = {}
  await slide(run, 50, [5, 10, 15], gesture)
  await slide(run, 90, [20, 25], gesture)
  expect(run.schedule.scenario.actions).toHaveLength(2)
  await run.undo()
  expect(lossesOf(run, [50, 90])).toEqual([15, 15])
  await run.undo()
  expect(run.schedule.scenario.actions).toEqual([])
})

test('a stored loss keeps its past, and a later one its future', async () => {
  const actions = [
    { at: 0, kind: 'loss', percent: 30 },
    { at: 0, kind: 'loss', percent: 50, from: '1' },
  ]
  const stored = scenarioOf({ nodes: 5, actions })
  const run = openLocalRun(stored)
  await slide(run, 200, [80])
  await slide(run, 100, [10])
  expect(lossesOf(run, [0, 99, 100, 199, 200])).toEqual([30, 30, 10, 10, 80])
  expect(digestOf(play(run.schedule.scenario, 10))).toBe(digestOf(play(stored, 10)))
})

test('overlapping losses combine, and the slider replaces them all', async () => {
  const run = openLocalRun(scenarioOf({ actions: [0, 10].map((at) => ({ at, kind: 'loss', percent: 50 })) }))
  await slide(run, 20, [5])
  expect(lossesOf(run, [0, 10, 20])).toEqual([50, 75, 5])
})

test.each([
  [[0.05], 0.05],
  [[0.07], 0.07],
  [[0.5, 0.25], 0.75],
  [[10, 15], 23.5],
])('the slider shows losses of %j as %d percent, which an experiment can have', (percents, shown) => {
  const run = openLocalRun(
    scenarioOf({ actions: percents.map((percent) => ({ at: 0, kind: 'loss', percent })) }),
  )
  expect(lossAtCursor(run)).toBe(shown)
  const { plan } = experimentFor(run.store.get().scenario, { name: 'seed', value: 8 }, lossAtCursor(run))
  expect(planOf(plan).cells[0].scenario.actions).toMatchObject([{ percent: shown }])
})

test('a change in the past keeps the later recovery', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  await slide(run, 180, [40])
  await slide(run, 250, [0])
  await slide(run, 200, [55, 60])
  expect(lossesOf(run, [199, 200, 249, 250])).toEqual([40, 60, 60, 0])
})

test('the settings replace the slider’s loss only if their own is edited', () => {
  const scenario = scenarioOf({ actions: [{ at: 180, kind: 'loss', percent: 40 }] })
  const draft = settingsDraftOf(scenario)
  expect(draftToScenario(draft, scenario).actions).toEqual(scenario.actions)
  expect(draftToScenario({ ...draft, loss: '40' }, scenario).actions).toMatchObject([{ at: 0, percent: 40 }])
})

test.each([
  [50, 10],
  [200, 40],
  [300, 0],
])('an experiment started at tick %i has %i percent loss throughout', async (tick, percent) => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await slide(run, 0, [10])
  await slide(run, 180, [40])
  await slide(run, 280, [0])
  await run.player.seek(tick)
  const plan = planOf(
    experimentFor(run.store.get().scenario, { name: 'seed', value: 8 }, lossAtCursor(run)).plan,
  )
  expect(plan.cells[0].scenario.actions).toMatchObject(
    percent ? [{ at: 0, kind: 'loss', percent, forTicks: 0 }] : [],
  )
})
