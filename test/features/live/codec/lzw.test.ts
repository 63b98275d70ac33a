import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compress, decompress } from '../../../../src/features/live/codec/lzw.ts'
import { share, slowTest } from '../../../support/cases.ts'

const folder = new URL('lzw/', import.meta.url)
const bytesOf = (name: string) => Uint8Array.from(readFileSync(new URL(name, folder)))
const names = readdirSync(folder)
  .filter((name) => name.endsWith('.lzw'))
  .map((name) => name.replace('.lzw', ''))

const read = (bytes: Uint8Array, maxBytes = 1_000_000) => {
  const text = decompress(bytes, maxBytes)
  return text.ok ? Uint8Array.from(text.value) : text.why
}

/** Whether these bytes survive a round trip. */
const isBackAs = (bytes: Uint8Array): boolean => {
  const back = decompress(compress(bytes), 1_000_000)
  return back.ok && Buffer.from(back.value).equals(bytes)
}

describe('LZW compatibility with Go', () => {
  test('there are fifteen pairs', () => {
    expect(names).toHaveLength(15)
  })

  for (const name of names)
    test(`${name} is decompressed, and compressed to the same bytes`, () => {
      expect(read(bytesOf(`${name}.lzw`))).toEqual(bytesOf(`${name}.raw`))
      expect(compress(bytesOf(`${name}.raw`))).toEqual(bytesOf(`${name}.lzw`))
    })

  test('data round-trips, also when the code table fills up', async () => {
    const long = Uint8Array.from({ length: 50_000 }, (_, i) => Math.imul(i, i) >>> 3)
    expect(isBackAs(long)).toBe(true)
    const few = fc.array(fc.integer({ min: 0, max: 3 }), { maxLength: 20_000 })
    await fc.assert(
      fc.property(few, (text) => {
        expect(isBackAs(Uint8Array.from(text))).toBe(true)
      }),
      { numRuns: Math.max(5, share(100)) },
    )
  })

  slowTest('output beyond the size limit is rejected', () => {
    const zeros = compress(new Uint8Array(1_000_000))
    expect(zeros.length).toBeLessThan(5000)
    expect(read(zeros, 999_999)).toBe('too-much')
    expect(read(zeros, 1_000_000)).toHaveLength(1_000_000)
  })

  test('truncated input and unknown codes are rejected', () => {
    const bytes = bytesOf('p3_0.lzw')
    for (let length = 0; length < bytes.length; length++)
      expect(['truncated', 'malformed']).toContain(read(bytes.subarray(0, length)))
    // A code above all literals, while the table is still empty.
    expect(read(Uint8Array.of(0x00, 0x05, 0x02))).toBe('malformed')
  })
})
