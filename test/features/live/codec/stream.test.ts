import { decode, encode } from '@msgpack/msgpack'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compress } from '../../../../src/features/live/codec/lzw.ts'
import { writePart } from '../../../../src/features/live/codec/part.ts'
import {
  createStreamBuffer,
  type Member,
  readStream,
  STATES,
  type StreamMessage,
  writePushPull,
} from '../../../../src/features/live/codec/stream.ts'
import { createSerfMember } from '../../../../src/features/live/serf.ts'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { CASES, share, TIMEOUT_MS } from '../../../support/cases.ts'
import { STREAMS } from '../support/capture.ts'
import { addresses, profiles } from '../support/parts.ts'

const speech = (bytes: Uint8Array): StreamMessage => {
  const said = readStream(bytes)
  if (!said.ok) throw new Error(said.why)
  return said.value
}
const why = (bytes: Uint8Array) => {
  const said = readStream(bytes)
  return said.ok ? 'read' : said.why
}
const message = (type: number, fields: object) => Buffer.concat([Uint8Array.of(type), encode(fields)])
const [joins, answer, ping, ack] = STREAMS as [Uint8Array, Uint8Array, Uint8Array, Uint8Array]

describe('the streams of a Serf agent', () => {
  test('are a joining push/pull, its reply, a ping and its ack', () => {
    expect(STREAMS).toHaveLength(4)
    expect(speech(joins)).toMatchObject({ kind: 'push-pull', join: true, members: [{ name: 't1' }] })
    expect(speech(answer)).toMatchObject({ kind: 'push-pull', join: true })
    expect(speech(ping)).toMatchObject({ kind: 'ping', seq: 8, node: 't1', source: { name: 's2' } })
    expect(speech(ack)).toEqual({ kind: 'ack', seq: 8 })
  })

  test('name the members and their protocol versions', () => {
    const said = speech(answer)
    const members = said.kind === 'push-pull' ? said.members : []
    expect(members.map(({ name }) => name)).toEqual(['s5', 's1', 's2', 's3', 's4'])
    for (const { state, incarnation, profile, address } of members) {
      expect([state, incarnation, address.host]).toEqual(['alive', 1, '127.0.0.1'])
      expect([...profile.versions]).toEqual([1, 5, 2, 2, 5, 5])
      expect([...profile.meta]).toEqual([0xff, 0x80])
    }
  })

  test('carry Serf’s Lamport time', () => {
    const lamportTimeIn = (state: Uint8Array) => {
      const member = createSerfMember('me')
      member.receive(state)
      return (decode(member.leave().bytes.subarray(1)) as { LTime: number }).LTime - 1
    }
    const said = speech(answer)
    expect(said.kind === 'push-pull' && lamportTimeIn(said.user)).toBeGreaterThan(0)
    expect([
      lamportTimeIn(new Uint8Array()),
      lamportTimeIn(Uint8Array.of(2)),
      lamportTimeIn(Uint8Array.of(2, 0x91, 1)),
    ]).toEqual([0, 0, 0])
  })

  test('count as truncated until they are complete', () => {
    for (const stream of STREAMS) {
      for (let length = 0; length < stream.length; length++)
        expect(why(stream.subarray(0, length))).toBe('truncated')
      expect(why(stream)).toBe('read')
      // Data beyond the announced length is not waited for.
      expect(why(Buffer.concat([stream, stream]))).toBe('read')
    }
  })
})

const members: fc.Arbitrary<Member> = fc.record({
  name: fc.string({ minLength: 1, maxLength: 40 }),
  address: addresses,
  profile: profiles,
  incarnation: fc.nat({ max: 0xffff_ffff }),
  state: fc.constantFrom(...STATES),
})

test('a member list round-trips, compressed if that is shorter', async () => {
  const list = fc.record({
    join: fc.boolean(),
    members: fc.array(members, { maxLength: 20 }),
    user: fc.uint8Array({ maxLength: 50 }),
  })
  await fc.assert(
    fc.property(list, (said) => {
      expect(speech(writePushPull(said))).toEqual({ kind: 'push-pull', ...said })
    }),
    { numRuns: CASES.plain },
  )
  const same = { address: { host: '127.0.0.1', port: 7946 }, incarnation: 1, state: 'alive' as const }
  const profile = { meta: new Uint8Array(), versions: Uint8Array.of(1, 5, 2, 2, 5, 5) }
  const many = Array.from({ length: 100 }, (_, i) => ({ name: `node-${i}`, ...same, profile }))
  const long = writePushPull({ join: false, members: many, user: new Uint8Array() })
  expect(long.length).toBeLessThan(4000)
  expect(speech(long)).toMatchObject({ members: { length: 100 } })
})

test('a user message is distinguished from an error', () => {
  const user = Buffer.concat([message(8, { UserMsgLen: 3 }), Uint8Array.of(1, 2, 3)])
  expect(speech(user)).toEqual({ kind: 'user', bytes: Buffer.of(1, 2, 3) })
  expect(why(user.subarray(0, -1))).toBe('truncated')
  expect(speech(message(13, { Error: 'no' }))).toEqual({ kind: 'error', text: 'no' })
})

describe('a stream is rejected', () => {
  test('at its first byte if it is not memberlist’s', () => {
    expect(why(Buffer.from('H'))).toBe('unknown-type')
    expect([why(Uint8Array.of(10)), why(Uint8Array.of(244))]).toEqual(['encrypted', 'labelled'])
  })

  test('if it announces more than the limit', () => {
    expect(why(message(6, { Nodes: 5000, UserStateLen: 0, Join: false }))).toBe('malformed')
    expect(why(message(6, { Nodes: -1, UserStateLen: 0, Join: false }))).toBe('malformed')
    expect(why(message(6, { Nodes: 0, UserStateLen: 2 ** 40, Join: false }))).toBe('malformed')
    expect(why(message(8, { UserMsgLen: 2 ** 33 }))).toBe('malformed')
  })

  test('if it is a decompression bomb', () => {
    const bomb = message(9, { Algo: 0, Buf: compress(new Uint8Array(5_000_000)) })
    expect(bomb.length).toBeLessThan(20_000)
    expect(why(bomb)).toBe('too-much')
  })

  test('if its compressed payload is truncated, since no more can follow', () => {
    const text = writePart({ kind: 'ack', seq: 7 })
    const cut = compress(text.subarray(0, -1))
    expect(why(message(9, { Algo: 0, Buf: cut }))).toBe('malformed')
    expect(why(message(9, { Algo: 0, Buf: compress(text).subarray(0, -1) }))).toBe('malformed')
    expect(why(message(9, { Algo: 1, Buf: compress(text) }))).toBe('malformed')
  })

  test('if a member has no name or address', () => {
    const head = message(6, { Nodes: 1, UserStateLen: 0, Join: false })
    const member = { Name: 'a', Addr: Uint8Array.of(127, 0, 0, 1), Port: 1, Incarnation: 1, State: 0 }
    const list = (changes: object) => Buffer.concat([head, encode({ ...member, ...changes })])
    expect(why(list({}))).toBe('read')
    for (const wrong of [{ Name: '' }, { Addr: null }, { State: 4 }, { Incarnation: 'x' }])
      expect(why(list(wrong))).toBe('malformed')
  })
})

const MUTATIONS = share(20_000)

test(`${MUTATIONS} mutated streams are decoded or rejected`, { timeout: TIMEOUT_MS }, () => {
  const rng = createRng(1, 0, 0, 'mutated streams')
  const seen = new Set<string>()
  for (let i = 0; i < MUTATIONS; i++) {
    const bytes = Uint8Array.from(STREAMS[rng.below(STREAMS.length)] as Uint8Array)
    for (let turns = 1 + rng.below(3); turns > 0; turns--) bytes[rng.below(bytes.length)] = rng.below(256)
    seen.add(why(bytes))
  }
  expect(seen).toContain('read')
  expect(seen).toContain('malformed')
})

test('a stream buffer keeps its chunks contiguous and enforces its limit', () => {
  const tape = createStreamBuffer(10_000)
  for (let i = 0; i < 1000; i++) expect(tape.add(Uint8Array.of(i & 255, 1, 2, 3, 4))).toBe(true)
  expect(tape.bytes).toHaveLength(5000)
  expect(tape.bytes[5 * 999]).toBe(999 & 255)
  expect(tape.add(new Uint8Array(5001))).toBe(false)
  expect(tape.bytes).toHaveLength(5000)
})
