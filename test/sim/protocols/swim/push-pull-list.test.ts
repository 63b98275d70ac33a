import { expect, test } from 'vitest'
import { createOrders } from '../../../../src/sim/protocols/compact/probe-order.ts'
import { setStatus } from '../../../../src/sim/protocols/swim/member-list.ts'
import { listMessageTo, PUSH_PULL } from '../../../../src/sim/protocols/swim/messages.ts'
import { setNameHolder } from '../../../../src/sim/protocols/swim/name-conflicts.ts'
import { entriesFor, localStateList } from '../../../../src/sim/protocols/swim/push-pull-list.ts'
import {
  STATUS_DEAD,
  STATUS_LEFT,
  SUSPECTED,
  type SwimState,
} from '../../../../src/sim/protocols/swim/state.ts'
import { memberOf } from '../../../support/member.ts'

/** One member of seven, of which three have changed and one was removed, with and without change tracking. */
function changedMember() {
  const { state, env, settings } = memberOf({ nodes: 7, params: { dialect: 'serf', acquainted: true } })
  state.order.splice(0, 7, 5, 4, 3, 2, 1, 0)
  setStatus(state, 1, SUSPECTED, 2, env)
  setStatus(state, 2, STATUS_DEAD, 3, env)
  setStatus(state, 4, STATUS_LEFT, 4, env)
  state.leaveIntents[4] = 1
  const order = createOrders(7, { row: 0 })
  order.splice(0, 0, ...state.order)
  const knowing: SwimState = { ...state, order, changed: () => [2, 6, 1, 4] }
  return {
    state,
    knowing,
    env,
    settings,
    whole: localStateList(state, 1, env),
    short: localStateList(knowing, 1, env),
  }
}

test('only changed entries are written out, in list order, followed by leave intents', () => {
  const entries = changedMember().short.updates.map(({ word, member, from }) => `${from}: ${member} ${word}`)
  expect(entries).toEqual(['4: 4 dead', '0: 2 dead', '0: 1 suspect', '4: 4 left'])
})

test('such a list has the same content and size as the full one', () => {
  const { state, settings, whole, short } = changedMember()
  expect([entriesFor(short), entriesFor(short, state)]).toEqual([whole.updates, whole.updates])
  expect([short, whole].map((list) => listMessageTo(state, 3, PUSH_PULL, {}, list, settings).bytes)).toEqual([
    485, 485,
  ])
})

test('a reader needs only what has changed for the writer or for itself', () => {
  const { state, short } = changedMember()
  const entries = entriesFor(short, { ...state, changed: () => [3, 1, 6] })
  expect(entries.map(({ member }) => member)).toEqual([4, 3, 2, 1, 4])
})

test('everything is written out if the order is an array or there was a name conflict', () => {
  const { state, knowing, env, whole } = changedMember()
  expect(localStateList({ ...knowing, order: state.order }, 1, env)).toEqual(whole)
  setNameHolder(knowing, 3, 6, env)
  expect(localStateList(knowing, 1, env).updates).toHaveLength(7)
})
