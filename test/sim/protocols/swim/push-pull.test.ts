import { expect, test } from 'vitest'
import { LIVE, REMOVED, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { applyUpdate } from '../../../../src/sim/protocols/swim/apply-update.ts'
import { forgetDeletedIfAlone, joinSeed } from '../../../../src/sim/protocols/swim/push-pull.ts'
import { accusationUpdate, aliveUpdate } from '../../../../src/sim/protocols/swim/update.ts'
import { knows, memberOf } from '../../../support/member.ts'

test('in the paper a node that has deleted all others forgets them and its confirms, and joins again', () => {
  const member = memberOf({ nodes: 4 })
  const { state, settings, env } = member
  const hears = (update) => applyUpdate(state, update, settings, env)
  const called = (...seeds: number[]) => {
    forgetDeletedIfAlone(state, settings, env)
    return joinSeed(state, settings, { ...env, seeds })[0]?.to
  }
  for (const other of [1, 2]) knows(member, other, 0)
  hears(accusationUpdate('dead', 1, 0, 0))
  expect(called(1), 'a deleted seed, while another member is left').toBeUndefined()

  hears(accusationUpdate('dead', 2, 0, 0))
  expect(called(1)).toBe(1)
  expect([...state.beliefs]).toEqual([LIVE, REMOVED, REMOVED, UNKNOWN])
  expect(state.queue.updates).toEqual([])

  hears(aliveUpdate(1, 0, 0, 0))
  expect(state.beliefs[1], 'at the incarnation of its confirm').toBe(LIVE)
  expect([called(1), called(1, 2)], 'until it has met every seed again').toEqual([undefined, 2])
})

test('in the paper a node that has been alone accepts a confirm from before a member’s earlier return', () => {
  const member = memberOf({ nodes: 3 })
  const { state, settings, env } = member
  const isAliveAfter = (update): boolean => {
    applyUpdate(state, update, settings, env)
    return state.beliefs[1] === LIVE
  }
  const confirm = (incarnation: number) => accusationUpdate('dead', 1, incarnation, 2)
  knows(member, 1, 0)
  const updates = [confirm(0), aliveUpdate(1, 3, 0, 0), confirm(0), confirm(3)]
  expect(updates.map(isAliveAfter)).toEqual([false, true, true, false])

  member.beginPeriod()
  // The member has restarted in the meantime, and so counts from zero again.
  expect([aliveUpdate(1, 0, 0, 0), confirm(0)].map(isAliveAfter)).toEqual([true, false])
})
