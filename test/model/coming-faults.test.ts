import { describe, expect, test } from 'vitest'
import { comingFaults } from '../../src/model/coming-faults.ts'
import { messagesInFlight } from '../../src/model/simulated/messages-in-flight.ts'
import { viewAs } from '../../src/session/view-as.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

/** Reads "20 kill 1" as an action. */
function actionOf(text) {
  const [at, kind, node] = text.split(' ')
  const fields = { partition: { members: '0-1' }, join: { through: 0 }, offset: { aheadMs: 500 } }[kind]
  return { at: Number(at), kind, ...(node && { node: Number(node) }), ...fields }
}
const textOf = ({ at, kind, node }) => [at, kind, node].join(' ').trim()
const listed = (run) => comingFaults(run).faults.map(({ action }) => textOf(action))
const scheduled = (run) => run.store.get().scenario.actions.map(textOf)

async function openAt(tick, actions, nodes = 5) {
  const run = openLocalRun(scenarioOf({ nodes, actions: actions.map(actionOf) }))
  await drawAt(run, tick)
  return run
}

test.each([
  ['kills', ['20 kill 1', '50 kill 2', '80 kill 3'], ['50 kill 2', '80 kill 3'], ['20 kill 1']],
  ['a kill and its restart', ['60 kill 2', '80 restart 2'], ['60 kill 2'], []],
  ['the restart of a running node', ['80 restart 2'], ['80 restart 2'], []],
  [
    'a node that is down, and fails again',
    ['20 kill 2', '60 restart 2', '70 kill 2', '80 restart 2'],
    ['70 kill 2'],
    ['20 kill 2', '60 restart 2'],
  ],
  [
    'two partitions',
    ['20 partition', '60 heal', '70 partition', '80 heal'],
    ['70 partition'],
    ['20 partition', '60 heal'],
  ],
  [
    'a pause and a wrong clock',
    ['20 freeze 1', '20 offset 2', '55 freeze 3', '60 thaw 1', '60 sync 2', '60 thaw 3'],
    ['55 freeze 3'],
    ['20 freeze 1', '20 offset 2', '60 thaw 1', '60 sync 2'],
  ],
  ['a newcomer that is killed', ['60 join 4', '70 kill 4'], ['70 kill 4'], ['60 join 4']],
])('%s: only faults are listed, and removing them keeps joins and ends', async (_, actions, faults, left) => {
  const run = await openAt(50, actions)
  expect(listed(run)).toEqual(faults)
  await comingFaults(run).remove()
  expect(scheduled(run)).toEqual(left)
  expect(run.wantedTick).toBe(50)
  await run.undo()
  expect(scheduled(run)).toEqual(actions)
})

test('going back and killing another node removes nothing, and lists the old victims', async () => {
  const run = await openAt(100, [])
  for (const node of [1, 2]) await run.inject({ kind: 'kill', node })
  run.player.draw(0, false)
  expect(listed(run)).toEqual([])
  await drawAt(run, 60)
  await run.inject({ kind: 'kill', node: 3 })
  run.player.draw(0, false)
  expect(listed(run)).toEqual(['100 kill 1', '100 kill 2'])
})

test('a kill of a node that is down by then is not listed, unless it is restarted first', async () => {
  expect(listed(await openAt(50, ['20 kill 2', '60 kill 2', '70 freeze 2']))).toEqual([])
  expect(listed(await openAt(50, ['20 kill 2', '55 restart 2', '60 kill 2']))).toEqual(['60 kill 2'])
})

test('the loss of a message is listed only while that message can still be sent, or is on its way', async () => {
  const run = await openAt(101, [])
  const [{ from, seq, dueTick }] = messagesInFlight(run)
  const loss = `${dueTick} drop`
  await run.act({ at: dueTick, kind: 'drop', from, seq })
  const listedAfterKillAt = async (tick) => {
    await run.act({ at: tick, kind: 'kill', node: from })
    await drawAt(run, tick + 1)
    const faults = listed(run)
    await run.undo()
    return faults
  }
  await drawAt(run, 50)
  expect(listed(run)).toEqual([loss])
  expect(await listedAfterKillAt(50)).toEqual([])
  expect(await listedAfterKillAt(101)).toEqual([loss])
})

test('at the start, neither the setting of Loss nor a join is a fault to come', async () => {
  const actions = [{ at: 0, kind: 'loss', percent: 5 }, ...['30 join 4', '40 kill 1'].map(actionOf)]
  const run = openLocalRun(scenarioOf({ nodes: 5, actions }))
  await drawAt(run, 0)
  await comingFaults(run).remove()
  expect(scheduled(run)).toEqual(['0 loss', '30 join 4'])
})

test('nothing is listed while View as hides the truth', async () => {
  const run = await openAt(50, ['80 kill 3'])
  viewAs(run, 0)
  expect(listed(run)).toEqual([])
})

describe.each([
  ['a lesson', (run) => run.visit({ kind: 'lesson' })],
  ['an embedded run', (run) => run.viewState.set({ hide: ['header'] })],
])('%s', (_, enter) => {
  test('lists and removes only what its viewer added, even if the viewer wrote it before', async () => {
    const run = await openAt(0, [])
    await run.act(actionOf('80 kill 1'))
    await enter(run)
    await run.load({ nodes: 5, actions: [actionOf('80 kill 1')] })
    await run.act(actionOf('90 kill 3'))
    await drawAt(run, 50)
    expect(listed(run)).toEqual(['90 kill 3'])
    await comingFaults(run).remove()
    expect(scheduled(run)).toEqual(['80 kill 1'])
  })
})
