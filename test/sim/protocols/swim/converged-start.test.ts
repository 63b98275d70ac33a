import { expect, test } from 'vitest'
import { ABSENT, LIVE, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { createOrders } from '../../../../src/sim/protocols/compact/probe-order.ts'
import { startConverged, startMember } from '../../../../src/sim/protocols/swim/start.ts'
import { ALIVE, initialSwimState, NOT_LISTED } from '../../../../src/sim/protocols/swim/state.ts'
import { memberOf } from '../../../support/member.ts'

const { env } = memberOf({ nodes: 6, params: { dialect: 'memberlist', acquainted: true } })

test('a converged start lists the initial members as alive and the rest as unknown', () => {
  const state = initialSwimState(env)
  startConverged(state, 1, { ...env, absent: new Set([2]) })
  const lists = [state.statuses, state.beliefs, state.changedTicks, state.incarnations, state.stamps]
  expect(lists.map((list) => list[1])).toEqual([ALIVE, LIVE, 0, 1, 1])
  expect(lists.map((list) => list[2])).toEqual([NOT_LISTED, UNKNOWN, ABSENT, 0, ABSENT])
  expect(state.order.toSorted()).toEqual([0, 1, 3, 4, 5])
})

test.each([[[]], [[2]]])('a compact order ends up the same as an array (absent: %j)', (absent) => {
  const [array, small] = [[], createOrders(6, { row: 0 })].map((order) => {
    startConverged({ ...initialSwimState(env), order }, 1, { ...env, absent: new Set(absent) })
    return [...order]
  })
  expect(small).toEqual(array)
})

test('a converged start excludes late, absent and conflicting processes', () => {
  const ways = [{}, { tick: 1 }, { absent: new Set([0]) }, { self: 1 }, { advertisedNode: 1 }]
  expect(ways.map((way) => startMember(initialSwimState(env), { ...env, ...way }).order.length)).toEqual([
    6, 1, 1, 1, 1,
  ])
})
