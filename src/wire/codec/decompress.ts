/**
 * LZW (Welch 1984) as Go's compress/lzw reads and writes it with the least significant bit first and 8 bits a literal:
 * codes of 9 to 12 bits, of which 256 forgets all that was learned and 257 ends the text.
 */
import { type Decoded, got, refused } from './refusal.ts'

export const CLEAR = 256
export const END = 257
/** The first code that stands for more than one byte. */
export const FIRST = 258
export const NARROWEST = 9
export const WIDEST = 12
const CODES = 1 << WIDEST
const NONE = -1

/** The text that was compressed; refused when it is longer than `most` bytes. */
export function decompress(bytes: Uint8Array, most: number): Decoded<Uint8Array> {
  // Each code above the literals is another one and one byte more.
  const before = new Uint16Array(CODES)
  const byte = new Uint8Array(CODES)
  const length = new Uint16Array(CODES)
  for (let literal = 0; literal < CLEAR; literal++) {
    byte[literal] = literal
    length[literal] = 1
  }
  let text = new Uint8Array(Math.min(most, 4 * bytes.length + CLEAR))
  let size = 0
  let width = NARROWEST
  let next = FIRST
  let last = NONE
  let held = 0
  let bits = 0
  let pos = 0

  for (;;) {
    while (bits < width) {
      if (pos === bytes.length) return refused('truncated')
      held |= (bytes[pos++] as number) << bits
      bits += 8
    }
    const code = held & ((1 << width) - 1)
    held >>>= width
    bits -= width
    if (code === END) return got(text.subarray(0, size))
    if (code === CLEAR) {
      width = NARROWEST
      next = FIRST
      last = NONE
      continue
    }
    const isNew = code === next && last !== NONE
    if (code >= next && !isNew) return refused('malformed')
    const count = isNew ? (length[last] as number) + 1 : (length[code] as number)
    if (size + count > most) return refused('too-much')
    if (size + count > text.length) text = grown(text, Math.min(most, 2 * (size + count)))
    let at = size + count
    // The code that is only now being learned repeats the first byte of the one before it.
    if (isNew) at--
    for (let part = isNew ? last : code; ; part = before[part] as number) {
      text[--at] = byte[part] as number
      if (at === size) break
    }
    size += count
    if (isNew) text[size - 1] = text[size - count] as number
    if (last !== NONE && next < CODES) {
      before[next] = last
      byte[next] = text[size - count] as number
      length[next] = (length[last] as number) + 1
      next++
      if (next === 1 << width && width < WIDEST) width++
    }
    last = code
  }
}

function grown(text: Uint8Array<ArrayBuffer>, size: number): Uint8Array<ArrayBuffer> {
  const larger = new Uint8Array(size)
  larger.set(text)
  return larger
}
