import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { wholePicture } from '../../../src/views/graph/scene.ts'
import { createStage } from '../../../src/views/graph/stage.ts'
import { drawCluster, drawGraph } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'

async function openFive() {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await drawAt(run, 40)
  await drawGraph(run)
  return run
}
const pictureOf = (run, options = {}) =>
  wholePicture(drawCluster(run, readTracedCluster(run, en), options).input)

test.each([
  { selected: 5 },
  { focus: 5 },
  { observer: 5 },
  { followed: { member: 5, stamp: 0, next: true } },
  { pair: { observer: 0, subject: 5 } },
])('%j is ignored until the added node is recorded', async (viewState) => {
  const run = await openFive()
  if (viewState.pair) run.viewState.dispatch({ type: 'select', node: 0 })
  const before = pictureOf(run)
  const added = run.inject({ kind: 'join', node: 5, through: 0 })
  run.viewState.load(viewState)
  expect(pictureOf(run)).toEqual(before)
  await added
  expect(run.viewState.get()).toMatchObject(viewState)
  expect((await drawGraph(run)).input.positions).toHaveLength(6)
})

test('the pointer may still be on a link or a node of a larger cluster', async () => {
  const run = await openFive()
  const stage = createStage()
  const before = pictureOf(run, { stage })
  expect(pictureOf(run, { pointed: { kind: 'link', from: 2, to: 11 } })).toEqual(before)
  stage.hold(11, { x: 10, y: 10 })
  stage.hold(11, null)
  expect(pictureOf(run, { stage })).toEqual(before)
})
