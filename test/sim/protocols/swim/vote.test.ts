import { expect, test } from 'vitest'
import { applyUpdate } from '../../../../src/sim/protocols/swim/apply-update.ts'
import { VOTE } from '../../../../src/sim/protocols/swim/messages.ts'
import {
  answerConflictQuery,
  closeVote,
  countVote,
  forceLeave,
  startConflictQuery,
} from '../../../../src/sim/protocols/swim/serf.ts'
import { STATUS_DEAD } from '../../../../src/sim/protocols/swim/state.ts'
import { aliveUpdate, conflictQuery } from '../../../../src/sim/protocols/swim/update.ts'
import { knows, memberOf } from '../../../support/member.ts'

const voter = (nodes = 4, acquainted = true) =>
  memberOf({ nodes, params: { dialect: 'serf', acquainted, gossipIntervalMs: 10 } })

test.each([
  [10, 160],
  [11, 320],
])(
  'among %i with one dead, a name-conflict query stays open for %i ms and is sent once',
  (nodes, endTick) => {
    const member = voter(nodes)
    const { state, settings, env } = member
    knows(member, 1, 1, STATUS_DEAD)
    for (const tick of [0, 5]) startConflictQuery(state, settings, { ...env, tick })
    expect([state.vote?.endTick, state.queue.updates]).toEqual([endTick, [conflictQuery(0, 0, 0, 0)]])
  },
)

test.each([
  [[], 161],
  [[0], undefined],
  [[0, 1], 161],
  [[0, 0, 1], undefined],
  [[0, 0, 1, 1], 161],
])('a process stays only if most responses to its query name it: %j', (answers, quitTick) => {
  const { state, settings, env } = voter()
  countVote(state, 0, 0, env)
  startConflictQuery(state, settings, env)
  countVote(state, 7, 0, env)
  closeVote(state, { ...env, tick: 159 })
  for (const place of answers) countVote(state, 0, place, env)
  closeVote(state, { ...env, tick: 160 })
  expect([state.vote, state.quitTick]).toEqual([null, quitTick])
})

test('a name-conflict query is answered once, with the holder of that name and address', () => {
  const member = voter(4, false)
  const { state, settings, env } = member
  knows(member, 1, 1)
  const ask = (name: number, tick: number, address: number, by = 3) =>
    answerConflictQuery(state, conflictQuery(name, tick, by, address), settings, env)
  expect(ask(1, 0, 0)).toMatchObject([{ to: 3, kind: VOTE, body: { ping: 0, target: 1 } }])
  expect([ask(1, 0, 0), ask(0, 1, 0), ask(1, 1, 0, 0)]).toEqual([[], [], []])
  for (const answer of [ask(1, 2, 9), ask(2, 3, 0)]) expect(answer).toMatchObject([{ body: { target: -1 } }])
})

test('queries, leave intents and membership updates do not replace each other in the queue', () => {
  const { state, settings, env } = voter()
  for (const other of [1, 2, 3]) {
    applyUpdate(state, aliveUpdate(other, 2, 0, 0), settings, env)
    forceLeave(state, other, settings, env)
    answerConflictQuery(state, conflictQuery(1, 0, other, 0), settings, env)
  }
  expect(state.queue.updates).toHaveLength(9)
})
