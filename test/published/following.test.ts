/** As in 1.3.0, a program's calls leave the followed update alone, even one from a link. */
import { expect, onTestFinished, test } from 'vitest'
import { createApi } from '../../src/app/api/api.ts'
import { openComparisonRun } from '../../src/session/comparison/comparison-run.ts'
import { openRun } from '../../src/session/session.ts'
import { WORKER_REGISTRY as registry } from '../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { openPage } from '../support/page.ts'

const LINK =
  '#run=eyJzY2VuYXJpbyI6eyJub2RlcyI6OH0sInRpY2siOjUwLCJydWxlcyI6NywiZm9sbG93ZWQiOnsibWVtYmVyIjoyLCJzdGFtcCI6NzUwfX0'
const UPDATE = { member: 2, stamp: 750 }

const startEngine = (scenario) => createLocalRun(scenario, registry)

async function openLink() {
  const run = openRun(LINK, { registry, startEngine })
  await run.opened
  const followed = () =>
    JSON.parse(Buffer.from(run.fragment().value.slice('#run='.length), 'base64url')).followed
  return { run, playground: createApi(openPage(run)), followed }
}

test.each([
  { kind: 'loss', percent: 30 },
  { kind: 'kill', node: 3 },
  { kind: 'kill', node: 2, at: 90 },
  { kind: 'partition', members: '0-3' },
  { kind: 'join', node: 8, through: 0 },
])('a link’s update is followed throughout %j, its removal, undo and redo', async (action) => {
  const { run, playground, followed } = await openLink()
  const seen = new Set([run.viewState.get().followed])
  run.viewState.watch(() => seen.add(run.viewState.get().followed))
  await playground.act(action)
  await playground.select(5)
  await playground.undo()
  await playground.redo()
  await playground.edit(0, null)
  expect([...seen]).toEqual([UPDATE])
  expect(followed()).toEqual(UPDATE)
})

test('undo and redo keep what was followed after the action', async () => {
  const { playground, followed } = await openLink()
  await playground.load({ nodes: 8 })
  await playground.step(5)
  await playground.act({ kind: 'kill', node: 3 })
  await playground.follow(2)
  await playground.undo()
  expect(followed()).toMatchObject({ member: 2 })
  await playground.follow(null)
  await playground.redo()
  expect(followed()).toBeUndefined()
})

test('load ends the following, and undo brings it back with its run', async () => {
  const { playground, followed } = await openLink()
  await playground.load({ nodes: 4 })
  expect(followed()).toBeUndefined()
  await playground.undo()
  expect(followed()).toEqual(UPDATE)
})

test('a comparison run that repeats the action does not end the following', async () => {
  const { run, playground, followed } = await openLink()
  const second = openComparisonRun(run, run.schedule.scenario, startEngine)
  onTestFinished(second.end)
  await second.run.player.seek(50)
  await playground.act({ kind: 'kill', node: 3 })
  expect(await second.switchScenario(run.schedule.scenario)).toBe(true)
  expect(followed()).toEqual(UPDATE)
})
