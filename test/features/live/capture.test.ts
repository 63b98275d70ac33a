import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { inProject } from '../../../scripts/project.mjs'
import { formatCapture } from '../../../src/features/live/capture/format-capture.ts'
import { readCapture } from '../../../src/features/live/capture/pcap.ts'
import { sealDatagram, sealStream } from '../../../src/features/live/codec/envelope.ts'
import { sanitizeForTerminal } from '../../../src/features/live/format.ts'
import { cli } from '../../support/cli.ts'
import { CAPTURE, packetsOf } from './support/capture.ts'

/** Rewrites the capture as pcapng with nanosecond timestamps, and with a block of another type in between. */
function asPcapng(little: boolean) {
  const words = (...values: number[]) => {
    const view = new DataView(new ArrayBuffer(4 * values.length))
    for (const [i, value] of values.entries()) view.setUint32(4 * i, value, little)
    return [...new Uint8Array(view.buffer)]
  }
  const halves = (first: number, second: number) =>
    words(little ? first + second * 65_536 : first * 65_536 + second)
  const block = (type: number, body: number[]) => {
    const padded = [...body, ...new Uint8Array(-body.length & 3)]
    return [...words(type, padded.length + 12), ...padded, ...words(padded.length + 12)]
  }
  const source = new DataView(CAPTURE.buffer)
  const options = [...halves(2, 2), 108, 111, 0, 0, ...halves(9, 1), 9, 0, 0, 0, ...words(0)]
  const blocks = [
    block(0x0a0d0d0a, [...words(0x1a2b3c4d), ...halves(1, 0), ...words(0xffffffff, 0xffffffff)]),
    block(1, [...halves(source.getUint32(20, true), 0), ...words(0), ...options]),
    block(5, words(0, 0, 0)),
  ]
  for (let at = 24; at < CAPTURE.length;) {
    const [seconds, micros, length] = [0, 4, 8].map((offset) => source.getUint32(at + offset, true))
    const nanos = (BigInt(seconds) * 1_000_000n + BigInt(micros)) * 1000n
    const head = words(0, Number(nanos >> 32n), Number(nanos & 0xffffffffn), length, length)
    blocks.push(block(6, [...head, ...CAPTURE.subarray(at + 16, at + 16 + length)]))
    at += 16 + length
  }
  return Uint8Array.from(blocks.flat())
}

describe('a capture of two real memberlist 0.6.0 clusters, one with a label and one with a label and a key', () => {
  const path = inProject('test/interop/captures/memberlist-labels.pcap')
  const key = `--encrypt=${Buffer.alloc(16, 1).toString('base64')}`
  /** The distinct messages, without times, addresses and lists of members. */
  const decode = async (...flags: string[]) => {
    const { stdout } = await cli(['decode', path, ...flags])
    return [...new Set(stdout.match(/\[\w+\] (joins|ping|ack|\S+ leaves|is encrypted.*)/g))]
  }
  const messagesOf = (label: string) =>
    ['joins', 'ping', 'ack', `${label}-2 leaves`].map((message) => `[${label}] ${message}`)

  test('--label keeps one cluster, encrypted or not', async () => {
    expect(await decode('--label=staging')).toEqual(messagesOf('staging'))
    expect(await decode('--label=prod', key)).toEqual(messagesOf('prod'))
    expect(await decode('--label=prod')).toEqual(['[prod] is encrypted'])
    expect((await cli(['decode', path, '--label=dev'])).stderr).toContain('no messages with the label "dev"')
  })

  test('without --label, both are read', async () => {
    expect(await decode(key)).toEqual([...messagesOf('staging'), ...messagesOf('prod')])
  })
})

describe('a capture of a cluster with a label and a key', () => {
  const envelope = { label: 'dc1', keys: [new Uint8Array(16).fill(4)] }
  const sealed = packetsOf().map((packet) => {
    const { protocol, payload, to } = packet
    if (protocol === 'udp') return { ...packet, payload: sealDatagram(payload, envelope) }
    // Members listen on ports below 8000.
    const side = to.port < 8000 ? 'request' : 'reply'
    return payload.length === 0 ? packet : { ...packet, payload: sealStream(payload, envelope, side) }
  })
  const lines = (options) => [...formatCapture(sealed, options)]

  test('reads like the plain one, given the key', () => {
    const plain = [...formatCapture(packetsOf())]
    expect(lines({ keys: envelope.keys })).toEqual(
      plain.map((line) => line.replace(/(:\d+ {2})/, '$1[dc1] ')),
    )
    expect(lines({ keys: envelope.keys, label: 'dc1' })).toHaveLength(plain.length)
    expect(lines({ keys: envelope.keys, label: 'dc2' })).toEqual([])
  })

  test('is called encrypted without it', () => {
    const endings = (options) => new Set(lines(options).map((line) => line.split('[dc1] ')[1]))
    expect(endings({})).toEqual(new Set(['is encrypted']))
    expect(endings({ keys: [new Uint8Array(16)] })).toEqual(new Set(['is encrypted with another key']))
  })
})

describe('a capture', () => {
  test.each([true, false])('is read from pcapng (little-endian: %s)', (little) => {
    const rounded = (bytes) => packetsOf(bytes).map((packet) => ({ ...packet, ms: 0 }))
    expect(rounded(asPcapng(little))).toEqual(rounded(CAPTURE))
    expect(packetsOf(asPcapng(little)).at(-1).ms).toBeCloseTo(packetsOf().at(-1).ms, 2)
  })

  test('in pcapng is read up to a cut or a damaged block', () => {
    const start = asPcapng(true).slice(0, 600)
    const counts = Array.from(start, (byte, at) => {
      const packets = readCapture(start.with(at, byte ^ 0xff))
      return typeof packets === 'string' ? 0 : packets.length
    })
    expect(Math.max(...counts)).toBe(packetsOf(start).length)
  })

  test('that is empty is reported', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'gossip-capture-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const path = join(folder, 'empty.pcap')
    writeFileSync(path, CAPTURE.subarray(0, 24))
    expect(await cli(['decode', path])).toEqual({
      stdout: '',
      stderr: `${path} has no UDP or TCP packets.`,
      code: 0,
    })
  })

  test('is formatted with one line per message', () => {
    const lines = [...formatCapture(packetsOf())]
    expect(lines).toHaveLength(386 + 4)
    expect(lines[0]).toBe('    0.000  127.0.0.1:7953 → 127.0.0.1:7955  ping 5 for s5')
    expect(
      lines.filter((line) => line.includes('⇒')).map((line) => line.slice(0, 100)),
    ).toMatchInlineSnapshot(`
      [
        "    2.177  127.0.0.1:36832 ⇒ 127.0.0.1:7951  joins with a list of 1: t1 at 127.0.0.1:7961 alive in i",
        "    2.177  127.0.0.1:7951 ⇒ 127.0.0.1:36832  joins with a list of 5: s5 at 127.0.0.1:7955 alive in i",
        "    3.070  127.0.0.1:42696 ⇒ 127.0.0.1:7961  ping 8 for t1",
        "    3.076  127.0.0.1:7961 ⇒ 127.0.0.1:42696  ack 8",
      ]
    `)
    expect(lines.filter((line) => line.includes('suspects s5'))).not.toEqual([])
    expect(lines.filter((line) => line.includes('declares s5 dead'))).not.toEqual([])
    expect(lines.filter((line) => line.includes('t1 leaves'))).not.toEqual([])
  })

  test('is read in either byte order, and with nanosecond timestamps', () => {
    const view = new DataView(CAPTURE.slice().buffer)
    const turn = (at: number) => view.setUint32(at, view.getUint32(at, true))
    for (let at = 0; at < 24; at += 4) turn(at)
    for (let at = 24; at < CAPTURE.length;) {
      const length = view.getUint32(at + 8, true)
      for (let word = 0; word < 16; word += 4) turn(at + word)
      at += 16 + length
    }
    expect(packetsOf(new Uint8Array(view.buffer))).toEqual(packetsOf())
    const fine = CAPTURE.slice()
    fine.set([0x4d, 0x3c, 0xb2, 0xa1])
    expect(packetsOf(fine)[1]?.ms).toBeCloseTo((packetsOf()[1]?.ms ?? 0) / 1000)
  })

  test('that is truncated is read up to the cut', () => {
    // Three packets end before the 500th byte, and a fourth does not.
    const short = CAPTURE.subarray(0, 500)
    const counts = Array.from(short, (_, length) => readCapture(short.subarray(0, length)).length)
    expect(counts.slice(24)).toEqual([...counts.slice(24)].sort((a, b) => a - b))
    expect(new Set(counts.slice(24))).toEqual(new Set([0, 1, 2, 3]))
  })

  test('in another format is rejected with the reason', () => {
    expect(readCapture(new Uint8Array(10))).toBe('no-capture')
    expect(readCapture(new TextEncoder().encode('a text that is long enough for one'))).toBe('no-capture')
    expect(readCapture(Uint8Array.of(0x0a, 0x0d, 0x0d, 0x0a, ...new Uint8Array(40)))).toBe('no-capture')
    expect(readCapture(CAPTURE.slice().fill(105, 20, 21))).toBe('link-type')
  })

  test('with arbitrary content never throws', () => {
    for (let i = 24; i < 500; i++) {
      const bytes = CAPTURE.slice(0, 500)
      bytes[i] = (bytes[i] as number) ^ 0xff
      const packets = readCapture(bytes)
      expect(typeof packets === 'string' ? [] : [...formatCapture(packets)].length).toBeDefined()
    }
  })
})

test('an untrusted name cannot send control characters to the terminal', () => {
  expect(sanitizeForTerminal('a\u001b[2Jb\u202e\u0085c d\n')).toBe('a\ufffd[2Jb\ufffd\ufffdc d\ufffd')
  expect(sanitizeForTerminal('节点-7')).toBe('节点-7')
})
