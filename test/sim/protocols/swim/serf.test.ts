/** Force-leave, as in `serf force-leave`. */
import { describe, expect, test } from 'vitest'
import { ABSENT, DEAD, LIVE, REMOVED, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { applyUpdate } from '../../../../src/sim/protocols/swim/apply-update.ts'
import { ANYWHERE, GOSSIP, type SwimBody } from '../../../../src/sim/protocols/swim/messages.ts'
import { applyLeaveIntent } from '../../../../src/sim/protocols/swim/serf.ts'
import { STATUS_DEAD } from '../../../../src/sim/protocols/swim/state.ts'
import {
  accusationUpdate,
  aliveUpdate,
  leaveIntentUpdate,
} from '../../../../src/sim/protocols/swim/update.ts'
import { swim } from '../../../../src/sim/protocols/swim.ts'
import { knows, type Member, memberOf } from '../../../support/member.ts'

/** Node 0, which has member 1 as failed at incarnation 4, and member 2 as alive. */
function member(dialect: 'memberlist' | 'serf' = 'serf'): Member {
  const one = memberOf({ nodes: 5, params: { dialect } })
  knows(one, 1, 4, STATUS_DEAD)
  knows(one, 2, 4)
  knows(one, 3, 1)
  return one
}
const dismiss = (one: Member, other: number) => swim.onRemove?.(one.state, other, one.env)
const queuedUpdates = ({ state }: Member) =>
  state.queue.updates.map(({ word, member, incarnation }) => [word, member, incarnation])
const isDismissed = ({ state }: Member, other: number) => state.leaveIntents[other] === 1

describe('a node that receives a leave intent', () => {
  test('removes a failed member and rebroadcasts the intent once', () => {
    const one = member()
    expect(one.state.beliefs[1]).toBe(DEAD)
    dismiss(one, 1)
    dismiss(one, 1)
    expect([one.state.beliefs[1], one.state.stamps[1]]).toEqual([REMOVED, ABSENT])
    expect(queuedUpdates(one)).toEqual([['left', 1, 4]])
  })

  test('remembers it for an alive member, in case that fails', () => {
    const one = member()
    dismiss(one, 2)
    expect(one.state.beliefs[2]).toBe(LIVE)
    const body: SwimBody = {
      address: ANYWHERE,
      ping: 0,
      incarnation: 0,
      sender: 0,
      target: 0,
      nack: false,
      updates: [accusationUpdate('dead', 2, 4, 3)],
    }
    one.hear(3, GOSSIP, body)
    expect(one.state.beliefs[2]).toBe(REMOVED)
  })

  test('ignores it for an older incarnation or an unknown member', () => {
    const one = member()
    const { state, settings, env } = one
    applyLeaveIntent(state, leaveIntentUpdate(1, 3), settings, env)
    applyLeaveIntent(state, leaveIntentUpdate(4, 9), settings, env)
    expect([isDismissed(one, 1), isDismissed(one, 4), state.beliefs[4]]).toEqual([false, false, UNKNOWN])
    applyLeaveIntent(state, leaveIntentUpdate(1, 4), settings, env)
    expect(isDismissed(one, 1)).toBe(true)
  })

  test('refutes one about itself with a new incarnation, unless it is leaving', () => {
    const one = member()
    const { state, settings, env } = one
    const before = state.incarnations[0] as number
    applyLeaveIntent(state, leaveIntentUpdate(0, before - 1), settings, env)
    expect(state.incarnations[0], 'of an earlier one').toBe(before)
    applyLeaveIntent(state, leaveIntentUpdate(0, before), settings, env)
    expect(queuedUpdates(one)).toEqual([['alive', 0, before + 1]])
    state.isLeaving = true
    applyLeaveIntent(state, leaveIntentUpdate(0, before + 1), settings, env)
    expect(state.incarnations[0]).toBe(before + 1)
  })
})

test('a member that returns after a force-leave can fail like any other', () => {
  const one = member()
  const { state, settings, env } = one
  dismiss(one, 1)
  applyUpdate(state, aliveUpdate(1, 5, 0, 0), settings, env)
  applyUpdate(state, accusationUpdate('dead', 1, 5, 3), settings, env)
  expect([state.beliefs[1], state.stamps[1]]).toEqual([DEAD, 5])
})

test('memberlist has no force-leave', () => {
  const one = member('memberlist')
  dismiss(one, 1)
  expect([one.state.beliefs[1], queuedUpdates(one)]).toEqual([DEAD, []])
})
