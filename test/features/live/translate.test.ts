import { describe, expect, test } from 'vitest'
import type { Alive, Part } from '../../../src/features/live/codec/part.ts'
import type { Member } from '../../../src/features/live/codec/stream.ts'
import {
  createGuests,
  createMemberDirectory,
  INDEXES,
  MAX_REAL_MEMBERS,
  NO_MEMBER,
  SELF,
} from '../../../src/features/live/member-directory.ts'
import {
  destinationOf,
  toWireMembers,
  toWireParts,
  translateList,
  translateParts,
  wantsChecksum,
} from '../../../src/features/live/translate.ts'
import type { Outgoing } from '../../../src/sim/core/protocol.ts'
import {
  ACK,
  ANYWHERE,
  GOSSIP,
  NACK,
  PING,
  PING_REQ,
  PUSH_PULL,
  type SwimBody,
} from '../../../src/sim/protocols/swim/messages.ts'
import { accusationUpdate, aliveUpdate } from '../../../src/sim/protocols/swim/update.ts'

const at = (port: number) => ({ host: '127.0.0.1', port })
const profile = { meta: Uint8Array.of(0xff, 0x80), versions: Uint8Array.of(1, 5, 2, 2, 5, 5) }
const alive = (node: string, port: number, changes: Partial<Alive> = {}): Alive => ({
  kind: 'alive',
  node,
  incarnation: 1,
  address: at(port),
  profile,
  ...changes,
})
const nothing = { address: ANYWHERE, ping: 0, incarnation: 0, sender: 0, target: 0, nack: false, updates: [] }

/** Our node and two known members, s1 and s2. */
function cluster() {
  const book = createMemberDirectory('ts1', at(7960), profile)
  const guests = createGuests()
  const receive = (...parts: readonly Part[]) => translateParts(parts, book, guests)
  receive(alive('s1', 7951), alive('s2', 7952))
  const send = (kind: number, to: number, body: Partial<SwimBody> = {}): Outgoing => ({
    to,
    kind,
    bytes: 0,
    body: { ...nothing, ...body },
  })
  const parts = (kind: number, to: number, body: Partial<SwimBody> = {}) =>
    toWireParts(send(kind, to, body), book, guests)
  return { book, guests, receive, send, parts, s1: book.find('s1'), s2: book.find('s2') }
}

describe('incoming translation', () => {
  test('gives one message per ping or ack, and piggybacks the updates on the first', () => {
    const { receive, s2 } = cluster()
    const update = { kind: 'suspect', node: 's2', incarnation: 1, from: 'ts1' } as const
    const updates = [accusationUpdate('suspect', s2, 1, SELF)]
    expect(receive({ kind: 'ping', seq: 5, node: 'ts1', source: null }, update)).toEqual([
      { kind: PING, body: { ...nothing, ping: 5, updates } },
    ])
    expect(receive({ kind: 'ack', seq: 5 }, { kind: 'nack', seq: 6 }, update)).toEqual([
      { kind: ACK, body: { ...nothing, ping: 5, updates } },
      { kind: NACK, body: { ...nothing, ping: 6 } },
    ])
    expect(receive(update)).toEqual([{ kind: GOSSIP, body: { ...nothing, updates } }])
    expect(receive({ kind: 'user', bytes: new Uint8Array(3) })).toEqual([])
  })

  test('drops a ping for another name', () => {
    const { receive } = cluster()
    expect(receive({ kind: 'ping', seq: 5, node: 'ts0', source: null })).toEqual([])
    expect(receive({ kind: 'ping', seq: 5, node: '', source: null })).toHaveLength(1)
  })

  test('names the target of an indirect ping, even an unknown one', () => {
    const { receive, book, guests, s2 } = cluster()
    const ask = { kind: 'indirect-ping', seq: 8, nack: true, source: null } as const
    expect(receive({ ...ask, node: 's2', target: at(7952) })).toMatchObject([
      { kind: PING_REQ, body: { ping: 8, target: s2, nack: true } },
    ])
    const [request] = receive({ ...ask, node: 's9', target: at(7959) })
    expect(guests.at(request?.body.target ?? 0)).toMatchObject({ name: 's9', address: at(7959) })
    expect(book.find('s9')).toBe(NO_MEMBER)
  })

  test('gives equal addresses the same number, and the local one 0', () => {
    const { receive } = cluster()
    const numbers = (...parts: readonly Part[]) =>
      receive(...parts)[0]?.body.updates.map(({ member, address, meta }) => [member, address, meta])
    const other = { ...profile, meta: Uint8Array.of(7) }
    expect(numbers(alive('s1', 7951), alive('s1', 7999), alive('s1', 7951, { profile: other }))).toEqual([
      [1, 1, 0],
      [1, 3, 0],
      [1, 1, 1],
    ])
    expect(numbers(alive('ts1', 7960), alive('ts1', 7000))).toEqual([
      [SELF, 0, 0],
      [SELF, 4, 0],
    ])
  })

  test('ignores accusations against unknown members, and members without a valid version', () => {
    const { receive, book } = cluster()
    expect(receive({ kind: 'dead', node: 's7', incarnation: 1, from: 's1' })).toEqual([])
    const versions = Uint8Array.of(0, 0, 0, 0, 0, 0)
    expect(receive(alive('s8', 7958, { profile: { ...profile, versions } }))).toEqual([])
    expect([book.find('s7'), book.find('s8')]).toEqual([NO_MEMBER, NO_MEMBER])
  })

  test('makes the receiver the accuser for list entries, except for members that left', () => {
    const { book, s1, s2 } = cluster()
    const entry = (name: string, state: Member['state']): Member => ({
      name,
      state,
      incarnation: 4,
      address: at(7950),
      profile,
    })
    const { body } = translateList(
      PUSH_PULL,
      [entry('s1', 'dead'), entry('s2', 'left'), entry('s7', 'suspect'), entry('s8', 'alive')],
      book,
    )
    expect(body.updates.map(({ word, member, from }) => [word, member, from])).toEqual([
      ['dead', s1, SELF],
      ['dead', s2, s2],
      ['alive', book.find('s8'), book.find('s8')],
    ])
  })
})

describe('outgoing translation', () => {
  const source = { ...at(7960), name: 'ts1' }

  test('gives a ping the target’s name and the sender’s address', () => {
    const { parts, s1 } = cluster()
    expect(parts(PING, s1, { ping: 3 })).toEqual([{ kind: 'ping', seq: 3, node: 's1', source }])
    expect(parts(ACK, s1, { ping: 3 })).toEqual([{ kind: 'ack', seq: 3 }])
    expect(parts(NACK, s1, { ping: 3 })).toEqual([{ kind: 'nack', seq: 3 }])
  })

  test('gives an indirect ping the target’s address', () => {
    const { parts, s1, s2 } = cluster()
    expect(parts(PING_REQ, s1, { ping: 3, target: s2, nack: true })).toEqual([
      { kind: 'indirect-ping', seq: 3, node: 's2', target: at(7952), nack: true, source },
    ])
  })

  test('forwards other members’ metadata unchanged', () => {
    const { receive, parts, s2 } = cluster()
    const part = alive('s1', 7971, { profile: { meta: Uint8Array.of(1, 2, 3), versions: Uint8Array.of() } })
    const updates = receive(part)[0]?.body.updates ?? []
    // Meanwhile a conflicting update arrives.
    receive(alive('s1', 7972, { incarnation: 2 }))
    expect(parts(GOSSIP, s2, { updates })).toEqual([part])
  })

  test('names the accuser', () => {
    const { parts, s1, s2 } = cluster()
    const updates = [accusationUpdate('suspect', s1, 2, SELF), accusationUpdate('dead', s1, 2, s1)]
    expect(parts(GOSSIP, s2, { updates })).toEqual([
      { kind: 'suspect', node: 's1', incarnation: 2, from: 'ts1' },
      { kind: 'dead', node: 's1', incarnation: 2, from: 's1' },
    ])
  })

  test('lists each member with its last known address and metadata', () => {
    const { book, s1, s2 } = cluster()
    const list = [
      aliveUpdate(SELF, 1, 0, 0),
      accusationUpdate('suspect', s1, 3, SELF),
      accusationUpdate('dead', s2, 4, SELF),
      accusationUpdate('dead', s2, 4, s2),
    ]
    expect(toWireMembers(list, book).map(({ name, state, address }) => [name, state, address.port])).toEqual([
      ['ts1', 'alive', 7960],
      ['s1', 'suspect', 7951],
      ['s2', 'dead', 7952],
      ['s2', 'left', 7952],
    ])
  })

  test('wraps numbers at 32 bits, as Go does', () => {
    const { parts, s1 } = cluster()
    expect(parts(PING, s1, { ping: 2 ** 32 + 1 })).toMatchObject([{ seq: 1 }])
    expect(parts(GOSSIP, s1, { updates: [aliveUpdate(SELF, 2 ** 32, 0, 0)] })).toMatchObject([
      { incarnation: 0 },
    ])
  })

  test('uses the protocol’s address, or else the member’s last known one', () => {
    const { book, guests, send, receive, s1 } = cluster()
    const to = (message: Outgoing) => destinationOf(message, book, guests)
    expect(to(send(PING, s1, { address: 2 }))).toEqual(at(7952))
    expect(to(send(ACK, s1))).toEqual(at(7951))
    // A member that is not in the protocol's list has address id 0 there, which is our own address.
    expect(to(send(PING, s1, { address: 0 }))).toEqual(at(7951))
    expect(to(send(PING, 77))).toBe(undefined)
    receive({ kind: 'indirect-ping', seq: 1, node: 's9', target: at(7959), nack: false, source: null })
    expect(to(send(PING, MAX_REAL_MEMBERS, { address: 0 }))).toEqual(at(7959))
  })

  test('adds a checksum if the receiver supports it', () => {
    const { book, send, receive, s1 } = cluster()
    expect(wantsChecksum(send(PING, s1), book)).toBe(true)
    receive(alive('s1', 7951, { profile: { ...profile, versions: Uint8Array.of(1, 4, 2, 0, 0, 0) } }))
    expect(wantsChecksum(send(PING, s1), book)).toBe(false)
    expect(wantsChecksum(send(PING, MAX_REAL_MEMBERS), book)).toBe(false)
  })
})

describe('the member directory', () => {
  test('rejects new names when it is full', () => {
    const { book, receive } = cluster()
    for (let i = book.find('s2') + 1; i < MAX_REAL_MEMBERS; i++) expect(book.add(`m${i}`)).toBe(i)
    expect(receive(alive('late', 7777))).toEqual([])
    expect([book.find('late'), book.rejected]).toEqual([NO_MEMBER, 1])
    expect(receive(alive('s1', 7951))).toHaveLength(1)
  })

  test('limits the number of addresses', () => {
    const { receive, book, s1 } = cluster()
    let taken = 0
    while (receive(alive('s1', taken, { address: { host: '10.0.0.1', port: taken } })).length > 0) taken++
    expect(taken).toBe(4096 - 3)
    expect(book.addressOf(s1)).toEqual({ host: '10.0.0.1', port: taken - 1 })
    expect(receive(alive('s1', 7951))).toHaveLength(1)
  })

  test('maps addresses to members, and ignores claims about the local address', () => {
    const { book, receive, s1 } = cluster()
    expect([book.memberAt(at(7951)), book.memberAt(at(7960)), book.memberAt(at(1))]).toEqual([
      s1,
      SELF,
      NO_MEMBER,
    ])
    receive(alive('ts1', 9999), alive('s3', 7951))
    expect(book.addressOf(SELF)).toEqual(at(7960))
    expect(book.memberAt(at(7951))).toBe(book.find('s3'))
  })
})

test('guests are assigned round robin, but one at the same address keeps its index', () => {
  const guests = createGuests()
  const seat = (port: number) => guests.assign({ name: '', address: at(port), reply: null })
  const first = seat(1)
  expect([first, seat(2), seat(1)]).toEqual([MAX_REAL_MEMBERS, MAX_REAL_MEMBERS + 1, MAX_REAL_MEMBERS])
  const caller = () => guests.assign({ name: '', address: at(1), reply: () => {} })
  expect(caller()).not.toBe(caller())
  for (let port = 10; port < 10 + INDEXES; port++) {
    const index = seat(port)
    expect(index >= MAX_REAL_MEMBERS && index < INDEXES).toBe(true)
  }
  expect(guests.at(first)?.address).not.toEqual(at(1))
  expect(guests.at(3)).toBe(undefined)
})
