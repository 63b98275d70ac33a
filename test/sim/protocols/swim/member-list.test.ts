import { expect, test } from 'vitest'
import { pickSome } from '../../../../src/sim/core/math/rng.ts'
import {
  dropFromOrder,
  isAliveOrSuspect,
  pickRandomMembers,
  removeMember,
  setStatus,
} from '../../../../src/sim/protocols/swim/member-list.ts'
import { ALIVE, STATUS_DEAD, STATUS_LEFT, SUSPECTED } from '../../../../src/sim/protocols/swim/state.ts'
import { knows, memberOf } from '../../../support/member.ts'

const oneOf = (nodes: number) => memberOf({ nodes, params: { dialect: 'memberlist', acquainted: true } })

test('departed holds each dead or left member of the order once', () => {
  const { state, env } = oneOf(6)
  for (const member of [1, 2, 3, 4]) setStatus(state, member, STATUS_DEAD, 1, env)
  setStatus(state, 1, ALIVE, 2, env)
  setStatus(state, 2, STATUS_LEFT, 1, env)
  for (const member of [3, 5]) dropFromOrder(state, member)
  expect(state.departed).toEqual([4, 2])
})

test('a new incarnation alone is not a status change', () => {
  const { state, env } = oneOf(2)
  setStatus(state, 1, ALIVE, 2, { ...env, tick: 9 })
  expect([state.changedTicks[1], state.incarnations[1]]).toEqual([0, 2])
})

test.each([
  [0, 2],
  [1, 2],
  [2, 3],
  [3, 2],
])('a member removed at index %i becomes unknown, and %i is probed next', (member, next) => {
  const { state, env } = oneOf(4)
  state.order.sort()
  state.next = 2
  removeMember(state, member, env)
  removeMember(state, member, env)
  expect([state.order.length, state.order[state.next], state.incarnations[member]]).toEqual([3, next, 0])
})

test.each([250, 9, 100])('of %i, peers are picked as from a list of all eligible members', (nodes) => {
  const member = oneOf(nodes)
  const { state, env } = member
  const [first = 0, suspect = 0, struck = 0, healthy = 0] = state.order.filter((other) => other !== 0)
  knows(member, first, 1, STATUS_DEAD)
  knows(member, suspect, 1, SUSPECTED)
  removeMember(state, struck, env)
  for (const fits of [isAliveOrSuspect, (status: number) => status === ALIVE])
    for (const except of [0, suspect, struck, healthy]) {
      const all = state.order.filter(
        (other) => other !== 0 && other !== except && fits(state.statuses[other] ?? 0),
      )
      expect(pickRandomMembers(state, nodes, 'some', fits, env, except).join()).toBe(
        pickSome(all, nodes, env.rng('some')).join(),
      )
    }
})
