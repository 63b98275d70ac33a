import { expect, test } from 'vitest'
import { applyUpdate, heldStateOf } from '../../../../src/sim/protocols/swim/apply-update.ts'
import { nameHolder } from '../../../../src/sim/protocols/swim/name-conflicts.ts'
import type { SwimSettings } from '../../../../src/sim/protocols/swim/settings.ts'
import { restoreMembers } from '../../../../src/sim/protocols/swim/start.ts'
import {
  ALIVE,
  CONFIRMATIONS,
  CONFLICTS,
  initialSwimState,
  STATUS_DEAD,
} from '../../../../src/sim/protocols/swim/state.ts'
import { accusationUpdate, aliveUpdate, type Update } from '../../../../src/sim/protocols/swim/update.ts'
import { memberOf } from '../../../support/member.ts'

function hearer(params: Partial<SwimSettings>) {
  const { state, settings, env } = memberOf({ nodes: 6, params })
  const hears = (update: Update, tick = 0): void => applyUpdate(state, update, settings, { ...env, tick })
  return { state, settings, env, hears }
}

test('a member refutes an alive at its own incarnation only if the metadata differs', () => {
  const { state, hears } = hearer({ dialect: 'memberlist' })
  hears(aliveUpdate(0, 1, 0, 0))
  expect([state.incarnations[0], state.queue.updates]).toEqual([1, []])
  hears(aliveUpdate(0, 1, 0, 9))
  expect([state.incarnations[0], state.metas[0]]).toEqual([2, 0])
  hears(aliveUpdate(0, 5, 0, 9))
  expect(state.incarnations[0]).toBe(6)
})

test('memberlist lists an unknown member at incarnation 0 as dead, with its address and metadata', () => {
  const { state, hears } = hearer({ dialect: 'memberlist' })
  hears(aliveUpdate(1, 0, 7, 8, 2))
  const lists = [state.statuses, state.incarnations, state.addresses, state.metas]
  expect([...lists.map((list) => list[1]), nameHolder(state, 1)]).toEqual([STATUS_DEAD, 0, 7, 8, 2])
})

test('a member’s latest metadata is kept, also across a restart with memory', () => {
  const { state, settings, env, hears } = hearer({ dialect: 'memberlist' })
  for (const number of [1, 2]) hears(aliveUpdate(1, number, 7, number, 3))
  const next = initialSwimState(env)
  restoreMembers(next, state, settings, env)
  expect([next.metas[1], next.addresses[1], nameHolder(next, 1)]).toEqual([2, 7, 3])
})

test.each([
  [0, 99, false],
  [1, 1, false],
  [1, 2, true],
])(
  'with a reclaim time of %i ms, the name of a member dead for %i ms is free: %s',
  (deadReclaimMs, tick, isFree) => {
    const { state, hears } = hearer({ dialect: 'memberlist', deadReclaimMs })
    hears(aliveUpdate(1, 1, 0, 0))
    hears(accusationUpdate('dead', 1, 1, 3))
    hears(aliveUpdate(1, 1, 0, 0, 2), tick)
    expect([state.statuses[1], nameHolder(state, 1), state.notes[CONFLICTS][1]]).toEqual(
      isFree ? [ALIVE, 2, 0] : [STATUS_DEAD, 1, 1],
    )
  },
)

test('in the paper a confirm at any incarnation deletes the member, and is remembered and passed on unchanged', () => {
  const { state, hears } = hearer({})
  for (const member of [1, 2, 3]) {
    hears(aliveUpdate(member, 2, 0, 0))
    hears(accusationUpdate('dead', member, member, 4))
  }
  expect(state.queue.updates.map(({ incarnation }) => incarnation)).toEqual([1, 2, 3])
  expect([...state.incarnations.subarray(1, 4)]).toEqual([1, 2, 3])
  expect(state.order).toEqual([0])
})

test.each([
  ['declared dead', 4],
  ['left', 1],
])(
  'in the paper a member that %s returns only with a newer alive, which outranks older confirms',
  (_, from) => {
    const { state, hears } = hearer({})
    const isListedAfter = (update: Update): boolean => {
      hears(update)
      return state.order.includes(1)
    }
    hears(aliveUpdate(1, 2, 0, 0))
    hears(accusationUpdate('dead', 1, 2, from))
    expect([1, 2, 4].map((at) => isListedAfter(aliveUpdate(1, at, 0, 0)))).toEqual([false, false, true])
    // A refutation since then does not protect it from a confirm at the incarnation at which it returned.
    hears(aliveUpdate(1, 5, 0, 0))
    const confirms = [2, 3, 4].map((at) => accusationUpdate('dead', 1, at, from))
    expect(confirms.map(isListedAfter)).toEqual([true, true, false])
  },
)

test('in the paper a suspicion at a newer incarnation starts without confirmations', () => {
  const { state, hears } = hearer({ acquainted: true, dynamicSuspicion: true })
  for (const from of [2, 3]) hears(accusationUpdate('suspect', 1, 0, from))
  expect(state.notes[CONFIRMATIONS][1]).toBe(1)
  hears(accusationUpdate('suspect', 1, 1, 2))
  expect(state.notes[CONFIRMATIONS][1]).toBe(0)
})

test('a leaving member has left once it has applied its own leave update', () => {
  const { state, env, hears } = hearer({})
  state.isLeaving = true
  expect(heldStateOf(state, 0, env)).toBe('leaving')
  hears(accusationUpdate('dead', 0, 0, 0))
  expect(heldStateOf(state, 0, env)).toBe('gone')
})
