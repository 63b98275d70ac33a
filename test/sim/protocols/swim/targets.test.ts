import { expect, test } from 'vitest'
import { DEAD, REMOVED } from '../../../../src/sim/core/members/belief.ts'
import {
  ALIVE,
  NOT_LISTED,
  STATUS_DEAD,
  STATUS_LEFT,
  SUSPECTED,
} from '../../../../src/sim/protocols/swim/state.ts'
import { insertTarget, NOBODY, nextTarget } from '../../../../src/sim/protocols/swim/targets.ts'
import { knows, memberOf } from '../../../support/member.ts'

/** Node 0, with three others in its probe order and positioned before one of them. */
function walker(dialect: 'paper' | 'memberlist', next: number, ...statuses: readonly number[]) {
  const { state, settings, env } = memberOf({ nodes: 4, params: { dialect, targets: 'round-robin' } })
  state.order.splice(0, state.order.length, 1, 2, 3)
  state.statuses.set(statuses, 1)
  state.next = next
  return () => nextTarget(state, settings, env)
}

test('the next target is the next alive or suspect member in the order', () => {
  for (const dialect of ['paper', 'memberlist'] as const) {
    const next = walker(dialect, 0, STATUS_DEAD, SUSPECTED, ALIVE)
    expect([next(), next()]).toEqual([2, 3])
  }
})

test('a single peer is found on the next pass; memberlist allows one check per member', () => {
  expect(walker('paper', 1, ALIVE, STATUS_DEAD, STATUS_DEAD)()).toBe(1)
  expect(walker('memberlist', 1, ALIVE, STATUS_DEAD, STATUS_DEAD)()).toBe(NOBODY)
})

test('inserting a member neither delays another nor probes one twice in a pass', () => {
  const places = new Set<number>()
  for (let tick = 0; tick < 60; tick++) {
    const { state, settings, env } = memberOf({ nodes: 9, tick, params: { targets: 'round-robin' } })
    state.order.splice(0, state.order.length, 1, 2, 3, 4)
    state.next = 2
    insertTarget(state, 8, settings, env)
    insertTarget(state, 8, settings, env)
    expect(state.order.filter((member) => member !== 8)).toEqual([1, 2, 3, 4])
    const place = state.order.indexOf(8)
    places.add(place)
    // A member inserted exactly at the next position becomes the next target.
    expect(state.order[state.next]).toBe(place === 2 ? 8 : 3)
  }
  expect([...places].sort()).toEqual([0, 1, 2, 3, 4])
})

test.each([
  ['memberlist', [REMOVED, REMOVED]],
  ['serf', [DEAD, REMOVED]],
] as const)(
  '%s reaps long-dead members and those that left after a pass; Serf still lists the failed as dead',
  (dialect, beliefs) => {
    const member = memberOf({ nodes: 4, tick: 40_000, params: { dialect, gossipToDeadMs: 30_000 } })
    const { state, settings, env } = member
    knows(member, 1, 7, STATUS_DEAD)
    knows(member, 2, 7, STATUS_LEFT)
    knows(member, 3, 7, STATUS_DEAD)
    state.changedTicks.set([9999, 9999, 10_000], 1)
    state.next = state.order.length
    expect(nextTarget(state, settings, env)).toBe(NOBODY)
    expect([...state.beliefs].slice(1)).toEqual([...beliefs, DEAD])
    expect([...state.statuses].slice(1)).toEqual([NOT_LISTED, NOT_LISTED, STATUS_DEAD])
    expect(state.order).toHaveLength(2)
  },
)

test('before 0.3.1, memberlist never reaps a member that left', () => {
  const member = memberOf({ nodes: 2, tick: 40_000, params: { dialect: 'memberlist', reapLeft: false } })
  const { state, settings, env } = member
  knows(member, 1, 7, STATUS_LEFT)
  state.changedTicks[1] = 0
  state.next = state.order.length
  nextTarget(state, settings, env)
  expect(state.statuses[1]).toBe(STATUS_LEFT)
})
