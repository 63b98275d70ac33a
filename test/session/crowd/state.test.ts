import { expect, test } from 'vitest'
import { createCrowd } from '../../../src/session/crowd/crowd.ts'
import { MAX_CROWD_HISTORY } from '../../../src/session/crowd/state.ts'
import { openCrowdHere } from '../../support/crowd.ts'
import { scenarioOf } from '../../support/play.ts'

const KILL = { at: 40, kind: 'kill', node: 3 }
const scenario = scenarioOf({ nodes: 8, actions: [KILL] })

/** A large cluster at round 9, after a kill. */
async function open() {
  const crowd = createCrowd(() => openCrowdHere(1))
  const state = () => crowd.get().state
  const comesTo = (round: number) =>
    expect
      .poll(() => [state()?.samples.at(-1)?.round, state()?.awaited], { interval: 2 })
      .toEqual([round, null])
  crowd.open({ scenario, member: 3, close: null, marks: [0] }, 9, null)
  await comesTo(9)
  return { crowd, state, comesTo, seen: state()?.samples }
}

test('undoing an action in the past restores the old run at once, and it continues', async () => {
  const { crowd, state, comesTo, seen } = await open()
  crowd.show(2)
  crowd.inject({ kind: 'kill', node: 5 })
  await comesTo(3)
  expect(state()?.scenario.actions).not.toContainEqual(KILL)
  crowd.undo()
  expect(state()).toMatchObject({ scenario, samples: seen, shown: 9, history: [], playing: false })
  crowd.step()
  await comesTo(10)
  expect([...(state()?.samples.at(-1)?.up ?? [])]).toEqual([1, 1, 1, 0, 1, 1, 1, 1])
})

test('actions are undone in order, and an older run is replayed identically', async () => {
  const { crowd, state, comesTo, seen } = await open()
  for (const node of [4, 5]) {
    crowd.inject({ kind: 'kill', node })
    await comesTo(6 + node)
  }
  expect(state()?.history.map(({ samples }) => samples.length)).toEqual([0, 11])
  crowd.undo()
  crowd.undo()
  await comesTo(9)
  expect(state()).toMatchObject({ scenario, samples: seen })
  crowd.undo()
  expect(state()?.scenario).toBe(scenario)
})

test('a restart keeps the previous cluster in the history, unless it is the same', async () => {
  const { crowd, state, comesTo } = await open()
  crowd.open({ scenario, member: 3, close: null, marks: [0] }, 9, null)
  expect(state()?.history).toEqual([])
  crowd.begin(scenarioOf({ nodes: 5 }), null)
  crowd.begin(scenarioOf({ nodes: 6 }), null)
  crowd.undo()
  expect(state()?.scenario.nodes).toBe(5)
  crowd.undo()
  await comesTo(9)
  expect(state()).toMatchObject({ scenario, member: 3 })
})

test('redo works until another action', async () => {
  const { crowd, state, comesTo } = await open()
  crowd.inject({ kind: 'kill', node: 5 })
  await comesTo(10)
  const { scenario: struck, samples } = state() ?? {}
  crowd.undo()
  crowd.redo()
  expect(state()).toMatchObject({ scenario: struck, samples, undone: [], history: [{ round: 9 }] })
  crowd.undo()
  crowd.inject({ kind: 'kill', node: 6 })
  expect(state()?.undone).toEqual([])
})

test('an action right after undo applies in the shown round and is visible in the next', async () => {
  const { crowd, state, comesTo } = await open()
  crowd.inject({ kind: 'kill', node: 5 })
  await comesTo(10)
  crowd.undo()
  crowd.inject({ kind: 'restart', node: 3 })
  await comesTo(10)
  expect(state()?.scenario.actions.at(-1)).toMatchObject({ at: 90, kind: 'restart' })
  expect([...(state()?.samples.at(-1)?.up ?? [])]).toEqual([1, 1, 1, 1, 1, 1, 1, 1])
})

test('the history is bounded', async () => {
  const { crowd, state } = await open()
  for (let i = 0; i <= MAX_CROWD_HISTORY; i++) crowd.inject({ kind: 'restart', node: 1 })
  expect(state()?.history).toHaveLength(MAX_CROWD_HISTORY)
})
