import { decode, encode } from '@msgpack/msgpack'
import { expect, test } from 'vitest'
import { createSerfMember } from '../../../src/features/live/serf.ts'

const message = (type, fields) => Uint8Array.of(type, ...encode(fields))
const read = ({ bytes }) => [bytes[0], decode(bytes.subarray(1))]
const query = (fields) =>
  message(4, { LTime: 3, ID: 9, Addr: Uint8Array.of(127, 0, 0, 1), Port: 7946, Flags: 1, ...fields })

test('a forced leave is refuted once, with a later time', () => {
  const member = createSerfMember('me')
  expect(member.receive(message(0, { LTime: 20, Node: 'other' }))).toBe(null)
  const forced = message(0, { LTime: 7, Node: 'me' })
  const reply = member.receive(forced)
  expect([reply.to, read(reply.message)]).toEqual([null, [1, { LTime: 21, Node: 'me' }]])
  expect(member.receive(forced)).toBe(null)
})

test('its own leave intent is later than all that it has seen, and is not refuted', () => {
  const member = createSerfMember('me')
  member.receive(message(2, { LTime: 4 }))
  member.receive(message(1, { LTime: 11, Node: 'other' }))
  const intent = member.leave()
  expect(read(intent)).toEqual([0, { LTime: 12, Node: 'me', Prune: false }])
  expect(member.receive(intent.bytes)).toBe(null)
})

test('a query is acknowledged once, to its source', () => {
  const member = createSerfMember('me')
  const reply = member.receive(query({}))
  expect(reply.to).toEqual({ host: '127.0.0.1', port: 7946 })
  expect(read(reply.message)).toEqual([5, { LTime: 3, ID: 9, From: 'me', Flags: 1 }])
  expect(member.receive(query({}))).toBe(null)
})

test.each([
  ['names it', { Filters: [message(0, ['a', 'me'])] }, true],
  ['names others', { Filters: [message(0, ['a'])] }, false],
  ['selects by tag', { Filters: [message(1, { Tag: 'role', Expr: 'web' })] }, false],
  ['asks for no ack', { Flags: 0 }, false],
  ['has an invalid source', { Port: 70_000 }, false],
])('a query that %s', (_, fields, isAcknowledged) => {
  expect(createSerfMember('me').receive(query(fields)) !== null).toBe(isAcknowledged)
})
