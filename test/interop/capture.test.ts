import { describe, expect, test } from 'vitest'
import { formatCapture } from '../../src/interop/capture/format-capture.ts'
import { readCapture } from '../../src/interop/capture/pcap.ts'
import { sanitizeForTerminal } from '../../src/interop/format.ts'
import { CAPTURE, packetsOf } from './support/capture.ts'

describe('a capture', () => {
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
    expect(lines.filter((line) => line.includes('holds s5 dead'))).not.toEqual([])
    expect(lines.filter((line) => line.includes('t1 leaves'))).not.toEqual([])
  })

  test('is read in either byte order, and with nanosecond timestamps', () => {
    const view = new DataView(CAPTURE.slice().buffer)
    const turn = (at: number) => view.setUint32(at, view.getUint32(at, true))
    for (let at = 0; at < 24; at += 4) turn(at)
    for (let at = 24; at < CAPTURE.length; ) {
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
    expect(readCapture(Uint8Array.of(0x0a, 0x0d, 0x0d, 0x0a, ...new Uint8Array(40)))).toBe('pcapng')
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
