import { expect, test } from 'vitest'
import { isNewTo } from '../../../src/model/lists/rows.ts'
import { topicOf } from '../../../src/session/topic/topic.ts'
import { ABSENT, DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

test('the focus follows what is selected or killed, and stays when the node is deselected', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 6 }))
  expect(topicOf(run).member).toBe(0)
  run.viewState.dispatch({ type: 'select', node: 2 })
  expect(topicOf(run).member).toBe(2)
  await run.act({ kind: 'kill', node: 5 })
  expect(topicOf(run).member).toBe(5)
  run.viewState.dispatch({ type: 'select', node: 3 })
  run.viewState.dispatch({ type: 'select', node: null })
  expect(topicOf(run).member).toBe(3)
})

test('without a choice, the focus is the node that failed last', async () => {
  const actions = [
    { at: 10, kind: 'kill', node: 4 },
    { at: 30, kind: 'freeze', node: 1 },
  ]
  const run = openLocalRun(scenarioOf({ nodes: 6, actions }))
  await drawAt(run, 20)
  expect(topicOf(run).member).toBe(4)
  await drawAt(run, 32)
  expect(topicOf(run).member).toBe(1)
})

test('a node keeps the focus after its pause has ended', async () => {
  const run = openLocalRun(
    scenarioOf({ nodes: 6, actions: [{ at: 10, kind: 'freeze', node: 4, forTicks: 10 }] }),
  )
  await drawAt(run, 5)
  expect(topicOf(run).member).toBe(0)
  await drawAt(run, 40)
  expect(topicOf(run).member).toBe(4)
})

test.each([
  ['a newer stamp', 1, 6, UNKNOWN, true],
  ['the same stamp', 1, 5, UNKNOWN, false],
  ['a stamp for an unknown member', 2, 1, UNKNOWN, true],
  ['a stamp for the receiver itself', 0, 9, UNKNOWN, false],
  ['a suspicion in the same incarnation', 1, 5, SUSPECT, true],
  ['a suspicion in an older incarnation', 1, 4, SUSPECT, false],
  ['a suspicion of the receiver itself', 0, 5, SUSPECT, true],
  ['alive in the same incarnation', 1, 5, LIVE, false],
  ['a verdict without a stamp', 1, ABSENT, DEAD, true],
])('whether %s is new to a receiver', (_, member, stamp, belief, isNew) => {
  const frame = emptyFrame(3)
  frame.stamps.set([5, 5])
  frame.beliefs.set([LIVE, LIVE])
  expect(isNewTo(frame, 0, { member, stamp, belief })).toBe(isNew)
})
