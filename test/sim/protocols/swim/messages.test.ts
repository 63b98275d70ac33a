import { expect, test } from 'vitest'
import { enqueue } from '../../../../src/sim/protocols/swim/broadcast-queue.ts'
import {
  ACK,
  ANYWHERE,
  GOSSIP,
  garble,
  messageTo,
  NACK,
  PING,
  PING_REQ,
  PUSH_PULL,
  PUSH_PULL_REPLY,
  type SwimBody,
  VOTE,
  withPiggyback,
} from '../../../../src/sim/protocols/swim/messages.ts'
import { setNameHolder } from '../../../../src/sim/protocols/swim/name-conflicts.ts'
import type { SwimSettings } from '../../../../src/sim/protocols/swim/settings.ts'
import { foreignAddress } from '../../../../src/sim/protocols/swim/state.ts'
import { aliveUpdate } from '../../../../src/sim/protocols/swim/update.ts'
import { memberOf } from '../../../support/member.ts'

const KINDS = [PING, PING_REQ, GOSSIP, PUSH_PULL, ACK, NACK, PUSH_PULL_REPLY, VOTE]
const NEWS = aliveUpdate(1, 4, 0, 0)

function writer(params: Partial<SwimSettings> = { dialect: 'memberlist' }) {
  const { state, settings, env } = memberOf({ nodes: 4, self: 3, params })
  const write = (kind: number, fields: Partial<SwimBody> = {}, updates = [NEWS]) => {
    const letter = messageTo(state, 1, kind, fields, updates, settings)
    return { ...letter, body: letter.body as SwimBody }
  }
  return { state, settings, env, write }
}

test('a response goes to the asking node, and other messages to the name’s holder at its address', () => {
  const { state, env, write } = writer()
  state.addresses[1] = 7
  setNameHolder(state, 1, 2, env)
  const ways = KINDS.map((kind) => [write(kind).to, write(kind).body.address])
  expect(ways).toEqual([...Array(4).fill([2, 7]), ...Array(4).fill([1, ANYWHERE])])
})

test.each([0, 2])('node %i receives the messages for any member that advertises its address', (to) => {
  expect(writer().write(PING, { address: foreignAddress(to) })).toMatchObject({
    to,
    body: { address: ANYWHERE },
  })
})

test('each message kind has its size', () => {
  const { write } = writer()
  expect(KINDS.map((kind) => write(kind, {}, []).bytes)).toEqual([70, 91, 0, 30, 20, 11, 30, 90])
  expect(KINDS.map((kind) => write(kind).bytes)).toEqual([135, 156, 59, 95, 85, 76, 95, 155])
})

test('only equal messages share a body', () => {
  const { write } = writer()
  const plain = { address: 0, ping: 0, incarnation: 0, sender: 0, target: 0, nack: false, updates: [NEWS] }
  expect(write(PING).body).toBe(write(PING).body)
  const others: Partial<SwimBody>[] = [
    { address: 1 },
    { ping: 1 },
    { incarnation: 1 },
    { sender: 1 },
    { target: 1 },
    { nack: true },
  ]
  for (const fields of others)
    expect([write(PING, fields).body, write(PING).body]).toEqual([{ ...plain, ...fields }, plain])
  for (const updates of [[aliveUpdate(2, 1, 0, 0)], [], [NEWS]])
    expect(write(PING, {}, updates).body.updates).toEqual(updates)
})

test.each([
  ['paper', PING, 1400],
  ['memberlist', PING, 1326],
  ['memberlist', GOSSIP, 1396],
] as const)('in the %s dialect kind %i fits %i bytes of updates', (dialect, kind, most) => {
  const bodies = [most, most + 1].map((bytes) => {
    const { state, settings } = writer({ dialect })
    enqueue(state.queue, 1, NEWS, bytes)
    return withPiggyback(state, 1, kind, {}, settings).body
  })
  expect(bodies).toMatchObject([{ updates: [NEWS] }, { updates: [] }])
})

test('updates that must go first count towards a message’s limit', () => {
  const { state, settings } = writer({ updatesPerMessage: 2 })
  const first = aliveUpdate(2, 1, 0, 0)
  for (const subject of [0, 1, 2]) enqueue(state.queue, subject, NEWS, 20)
  expect(withPiggyback(state, 1, PING, {}, settings, [first]).body).toMatchObject({ updates: [first, NEWS] })
})

test('only an incarnation’s 32 bits can be flipped, in the member’s first update', () => {
  const { body } = writer().write(GOSSIP, {}, [NEWS, NEWS])
  expect(garble(body, 1, 0).updates).toEqual([{ ...NEWS, incarnation: 5 }, NEWS])
  expect([garble(body, 1, 32), garble(body, 2, 0)]).toEqual([body, body])
})
