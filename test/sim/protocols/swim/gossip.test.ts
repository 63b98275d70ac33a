/** Dedicated gossip and push-pull: their recipients and contents. */
import { expect, test } from 'vitest'
import { enqueue } from '../../../../src/sim/protocols/swim/broadcast-queue.ts'
import { gossip, nextTickerTick } from '../../../../src/sim/protocols/swim/gossip.ts'
import {
  GOSSIP,
  messageTo,
  PING,
  PUSH_PULL,
  type SwimBody,
} from '../../../../src/sim/protocols/swim/messages.ts'
import { pushPull } from '../../../../src/sim/protocols/swim/push-pull.ts'
import { ALIVE, STATUS_DEAD, STATUS_LEFT, SUSPECTED } from '../../../../src/sim/protocols/swim/state.ts'
import { accusationUpdate, aliveUpdate } from '../../../../src/sim/protocols/swim/update.ts'
import { knows, memberOf } from '../../../support/member.ts'

const STATUSES = [ALIVE, SUSPECTED, STATUS_DEAD, STATUS_LEFT, STATUS_DEAD]

/**
 * Node 0 at 40 s, with one member in each state, and one that has been dead 1 ms too long to receive gossip.
 */
function member() {
  const params = { dialect: 'memberlist', gossipToDeadMs: 30_000 } as const
  const one = memberOf({ nodes: 6, tick: 40_000, params })
  STATUSES.forEach((status, at) => {
    knows(one, at + 1, 7, status)
  })
  one.state.changedTicks.set([0, 0, 10_000, 39_000, 9999], 1)
  return one
}

test('gossip goes to alive, suspect and recently dead members while updates are queued', () => {
  const { state, settings, env } = member()
  expect(gossip(state, 9, settings, env)).toEqual([])
  enqueue(state.queue, 0, aliveUpdate(0, 2, 0, 0), 59)
  expect(new Set(gossip(state, 9, settings, env).map(({ to }) => to))).toEqual(new Set([1, 2, 3]))
  expect(gossip(state, 9, settings, env), 'it is passed on four times').toHaveLength(1)
  enqueue(state.queue, 0, aliveUpdate(0, 3, 0, 0), 59)
  expect(gossip(state, 2, settings, env)).toHaveLength(2)
})

test('push-pull goes to an alive member and carries every member’s state', () => {
  const { state, settings, env } = member()
  const outgoing = pushPull(state, settings, env)
  expect(outgoing).toMatchObject([{ to: 1, transport: 'stream' }])
  const updates = outgoing.flatMap(({ body }) => (body as SwimBody).updates)
  const told = updates.map(({ member: about, word, from, incarnation }) => [about, word, from, incarnation])
  expect(told.sort()).toEqual([
    [0, 'alive', 0, 1],
    [1, 'alive', 1, 7],
    [2, 'suspect', 0, 7],
    [3, 'dead', 0, 7],
    [4, 'dead', 4, 7],
    [5, 'dead', 0, 7],
  ])
})

test('a ticker keeps its phase when it skips ahead', () => {
  expect([90, 100, 101, 130, 131].map((first) => nextTickerTick(100, 30, first))).toEqual([
    100, 100, 130, 130, 160,
  ])
})

test('a single part is sent alone, and several form a compound message', () => {
  const accusation = accusationUpdate('dead', 2, 1, 3)
  const bytesIn = (dialect: 'memberlist' | 'paper') => {
    const { state, settings } = memberOf({ nodes: 4, params: { dialect } })
    return [PING, GOSSIP, PUSH_PULL].map((kind) =>
      [0, 1, 2].map((count) => messageTo(state, 1, kind, {}, Array(count).fill(accusation), settings).bytes),
    )
  }
  expect(bytesIn('memberlist')).toEqual([
    [70, 70 + 33 + 2 + 2 * 2, 70 + 2 * 33 + 2 + 3 * 2],
    [0, 33, 2 * 33 + 2 + 2 * 2],
    [30, 95, 160],
  ])
  expect(bytesIn('paper').slice(0, 2)).toEqual(Array(2).fill([15, 35, 55]))
})
