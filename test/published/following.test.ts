/** A stored link's followed update opens, and a program's calls treat it as the buttons do. */
import { expect, test } from 'vitest'
import { createApi } from '../../src/app/api/api.ts'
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
  return { playground: createApi(openPage(run)), followed }
}

test.each([
  { kind: 'loss', percent: 30 },
  { kind: 'kill', node: 3 },
  { kind: 'partition', members: '0-3' },
  { kind: 'join', node: 8, through: 0 },
])('%j ends the following, and undo brings it back', async (action) => {
  const { playground, followed } = await openLink()
  expect(followed()).toEqual(UPDATE)
  await playground.act(action)
  expect(followed()).toBeUndefined()
  await playground.undo()
  expect(followed()).toEqual(UPDATE)
  await playground.redo()
  expect(followed()).toBeUndefined()
})

test('an action that is scheduled for later, and its removal, leave the update alone', async () => {
  const { playground, followed } = await openLink()
  await playground.act({ kind: 'kill', node: 2, at: 90 })
  expect(followed()).toEqual(UPDATE)
  await playground.edit(0, null)
  expect(followed()).toEqual(UPDATE)
})

test('load ends the following, and undo brings it back with its run', async () => {
  const { playground, followed } = await openLink()
  await playground.load({ nodes: 4 })
  expect(followed()).toBeUndefined()
  await playground.undo()
  expect(followed()).toEqual(UPDATE)
})
