import { encode } from '@msgpack/msgpack'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readDatagram, writeDatagrams } from '../../../../src/features/live/codec/datagram.ts'
import { type Part, writePart } from '../../../../src/features/live/codec/part.ts'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { CASES, share, TIMEOUT_MS } from '../../../support/cases.ts'
import { DATAGRAMS } from '../support/capture.ts'
import { mutateDatagram, packed } from '../support/mutated-datagrams.ts'
import { parts } from '../support/parts.ts'

const why = (bytes: Uint8Array) => {
  const read = readDatagram(bytes)
  return read.ok ? 'read' : read.why
}
const partsIn = (bytes: Uint8Array) => {
  const read = readDatagram(bytes)
  if (!read.ok) throw new Error(read.why)
  return read.value
}
const compound = (...pieces: readonly Uint8Array[]) =>
  Buffer.concat([
    Uint8Array.of(7, pieces.length, ...pieces.flatMap(({ length }) => [length >> 8, length & 255])),
    ...pieces,
  ])

describe('the datagrams of five Serf agents', () => {
  test('all 386 can be decoded', () => {
    expect(DATAGRAMS).toHaveLength(386)
    const counts: Record<string, number> = {}
    for (const { kind } of DATAGRAMS.flatMap(partsIn)) counts[kind] = (counts[kind] ?? 0) + 1
    expect(counts).toMatchInlineSnapshot(`
      {
        "ack": 115,
        "alive": 44,
        "dead": 40,
        "indirect-ping": 21,
        "nack": 18,
        "ping": 136,
        "suspect": 56,
      }
    `)
  })

  test('keep their content when re-encoded', () => {
    for (const datagram of DATAGRAMS) {
      const decoded = partsIn(datagram)
      const written = writeDatagrams(decoded.map(writePart), datagram[0] === 12)
      expect(written).toHaveLength(1)
      // Serf's acks also carry network coordinates, which we ignore.
      expect(partsIn(written[0] as Uint8Array)).toEqual(decoded)
    }
  })

  test('name the sender, the relay and the target of an indirect ping', () => {
    expect(DATAGRAMS.flatMap(partsIn).find(({ kind }) => kind === 'indirect-ping')).toEqual({
      kind: 'indirect-ping',
      seq: 8,
      node: 't1',
      target: { host: '127.0.0.1', port: 7961 },
      nack: true,
      source: { host: '127.0.0.1', port: 7952, name: 's2' },
    })
  })

  test('are decoded or rejected when truncated at any offset', () => {
    let refusals = 0
    for (const datagram of DATAGRAMS)
      for (let length = 0; length < datagram.length; length++)
        if (!readDatagram(datagram.subarray(0, length)).ok) refusals++
    const cuts = DATAGRAMS.reduce((sum, { length }) => sum + length, 0)
    // Only a datagram truncated to its type byte could still be valid, and none is.
    expect(refusals).toBe(cuts)
  })
})

const MUTATIONS = share(100_000)

test(`${MUTATIONS} mutations are decoded or rejected`, {
  timeout: TIMEOUT_MS,
}, () => {
  const rng = createRng(1, 0, 0, 'mutated datagrams')
  const mutations = Array.from({ length: MUTATIONS }, () => mutateDatagram(DATAGRAMS, rng))
  const read = mutations.filter((bytes) => readDatagram(bytes).ok).length
  // Some mutations must be accepted and most rejected, so that both paths are tested.
  expect(read).toBeGreaterThan(MUTATIONS / 100)
  expect(read).toBeLessThan(MUTATIONS / 2)
})

describe('encoded parts', () => {
  test('round-trip in datagrams that fit a frame', async () => {
    await fc.assert(
      fc.property(fc.array(parts, { maxLength: 60 }), fc.boolean(), (some: Part[], checked) => {
        const written = some.map(writePart)
        const datagrams = writeDatagrams(written, checked)
        expect(datagrams.flatMap(partsIn)).toEqual(some)
        const longest = Math.max(0, ...written.map(({ length }) => length))
        for (const { length } of datagrams) expect(length).toBeLessThanOrEqual(Math.max(1400, longest + 5))
      }),
      { numRuns: CASES.plain },
    )
  })

  test('use Ethernet’s CRC-32', () => {
    const [checked] = writeDatagrams([new TextEncoder().encode('123456789')], true)
    expect(checked?.slice(1, 5)).toEqual(Uint8Array.of(0xcb, 0xf4, 0x39, 0x26))
    const [bytes = new Uint8Array()] = writeDatagrams([writePart({ kind: 'ack', seq: 7 })], true)
    for (let bit = 8; bit < 8 * bytes.length; bit++) {
      const turned = Uint8Array.from(bytes)
      turned[bit >> 3] = (bytes[bit >> 3] as number) ^ (1 << (bit & 7))
      expect(why(turned)).not.toBe('read')
    }
  })
})

describe('the limits reject', () => {
  const ack = writePart({ kind: 'ack', seq: 1 })
  const nested = (layers: number) => {
    let bytes: Uint8Array = ack
    for (let i = 0; i < layers; i++) bytes = compound(bytes)
    return bytes
  }

  test('an oversized datagram', () => {
    expect(why(new Uint8Array(65_537))).toBe('too-much')
  })

  test('a fifth layer of nesting', () => {
    expect([why(nested(4)), why(nested(5))]).toEqual(['read', 'too-much'])
  })

  test('more than a thousand parts', () => {
    const many = compound(...Array.from({ length: 250 }, () => ack))
    expect(partsIn(compound(many, many, many, many))).toHaveLength(1000)
    expect(why(compound(many, many, many, many, many))).toBe('too-much')
  })

  test('a decompression bomb, also when split into parts', () => {
    const zeros = packed(new Uint8Array(60_000).fill(8))
    expect(why(zeros)).toBe('read')
    expect(why(compound(zeros, zeros))).toBe('too-much')
    expect(why(packed(new Uint8Array(70_000)))).toBe('too-much')
  })

  test('any number of arrays that are announced but missing', () => {
    const announced = Buffer.from('dd0fffffff'.repeat(10_000), 'hex')
    expect(why(Buffer.concat([Uint8Array.of(2), announced]))).toBe('too-much')
    expect(why(Buffer.concat([Uint8Array.of(2), announced.subarray(0, 25)]))).toBe('truncated')
    expect(why(Buffer.concat([Uint8Array.of(2), new Uint8Array(50_000).fill(0x91)]))).toBe('too-much')
  })
})

describe('a message is rejected', () => {
  const message = (type: number, fields: object) => Buffer.concat([Uint8Array.of(type), encode(fields)])
  const alive = {
    Incarnation: 1,
    Node: 'a',
    Addr: Uint8Array.of(127, 0, 0, 1),
    Port: 7946,
    Meta: '',
    Vsn: '',
  }

  test('if it is from another program', () => {
    expect(why(new TextEncoder().encode('GET / HTTP/1.1'))).toBe('unknown-type')
    expect(why(Uint8Array.of(10, 1, 2, 3))).toBe('encrypted')
    expect(why(Uint8Array.of(244, 1, 65))).toBe('labelled')
    expect(why(new Uint8Array())).toBe('truncated')
  })

  test('if a field is invalid', () => {
    expect(why(message(4, alive))).toBe('read')
    for (const wrong of [
      { Incarnation: -1 },
      { Incarnation: 2 ** 32 },
      { Incarnation: 0.5 },
      { Incarnation: 'one' },
      { Node: '' },
      { Node: 7 },
      { Node: Uint8Array.of(0xff) },
      { Node: 'a'.repeat(256) },
      { Addr: Uint8Array.of(127, 0, 0) },
      { Addr: '' },
      { Port: 65_536 },
      { Meta: new Uint8Array(513) },
      { Vsn: [1, 5, 2, 2, 5, 5] },
    ])
      expect([wrong, why(message(4, { ...alive, ...wrong }))]).toEqual([wrong, 'malformed'])
    expect(why(message(0, { SeqNo: 1, Node: 'a', SourceAddr: Uint8Array.of(1) }))).toBe('malformed')
    expect(why(message(2, [1]))).toBe('malformed')
  })

  test('if it has a forbidden object key', () => {
    expect(
      why(Buffer.concat([Uint8Array.of(2, 0x81, 0xa9), Buffer.from('__proto__'), Uint8Array.of(0x80)])),
    ).toBe('malformed')
  })

  test('but not if it omits optional fields or has extra ones', () => {
    expect(partsIn(message(0, { SeqNo: 5 }))).toEqual([{ kind: 'ping', seq: 5, node: '', source: null }])
    expect(partsIn(message(2, { SeqNo: 5, Payload: null, More: [1, { a: 2 }] }))).toEqual([
      { kind: 'ack', seq: 5 },
    ])
  })
})
