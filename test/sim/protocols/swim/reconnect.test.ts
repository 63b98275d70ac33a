import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { ABSENT, DEAD, REMOVED } from '../../../../src/sim/core/members/belief.ts'
import { reconnect } from '../../../../src/sim/protocols/swim/push-pull.ts'
import { NOT_LISTED, STATUS_DEAD } from '../../../../src/sim/protocols/swim/state.ts'
import { knows, memberOf } from '../../../support/member.ts'

test('a failed member is contacted, always if the failed outnumber the alive', () => {
  const member = memberOf({ nodes: 4, tick: 9000, params })
  for (const other of [1, 2, 3]) knows(member, other, 7, STATUS_DEAD)
  member.state.reconnectTick = 0
  expect(reconnect(member.state, member.settings, member.env)).toHaveLength(1)
})

const rngAt = (tick: number) => (purpose: string) => createRng(1, 0, tick, purpose)
const params = { dialect: 'serf', reconnectMs: 100, reconnectTimeoutMs: 5000 } as const

test('the cluster contacts each failed member about once per interval', () => {
  const ROUNDS = 400
  const member = memberOf({ nodes: 8, params })
  for (const other of [1, 2, 3, 4, 5]) knows(member, other, 7)
  for (const other of [6, 7]) knows(member, other, 7, STATUS_DEAD)
  let calls = 0
  for (let tick = 0; tick < ROUNDS; tick++) {
    member.state.reconnectTick = tick
    calls += reconnect(member.state, member.settings, { ...member.env, tick, rng: rngAt(tick) }).length
  }
  // Two have failed, and six are alive.
  expect(Math.abs(calls / ROUNDS - 2 / 6)).toBeLessThan(0.1)
})

test('Serf removes a reaped member after the reconnect timeout', () => {
  const member = memberOf({ nodes: 4, tick: 5001, params })
  const { state, settings, env } = member
  for (const other of [1, 2, 3]) {
    knows(member, other, 7)
    state.beliefs[other] = DEAD
  }
  // Members 1 and 2 are forgotten, and 3 is still in memberlist's list.
  state.statuses.set([NOT_LISTED, NOT_LISTED, STATUS_DEAD], 1)
  state.changedTicks.set([0, 1, 0], 1)
  state.reconnectTick = 5002
  reconnect(state, settings, env)
  expect([...state.beliefs].slice(1), 'it is not time to look yet').toEqual([DEAD, DEAD, DEAD])
  state.reconnectTick = 5001
  reconnect(state, settings, env)
  expect([...state.beliefs].slice(1)).toEqual([REMOVED, DEAD, DEAD])
  expect([...state.stamps].slice(1)).toEqual([ABSENT, 7, 7])
  expect(state.reconnectTick).toBe(5101)
})
