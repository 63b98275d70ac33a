/**
 * LZW (Welch 1984), compatible with Go's compress/lzw in LSB order with 8-bit literals. Codes have 9 to 12
 * bits; 256 clears the table and 257 ends the data.
 */
import { type Decoded, decodeErr, decodeOk } from './result.ts'

const CLEAR = 256
const END = 257
/** The first code that stands for more than one byte. */
const FIRST = 258
const MIN_CODE_BITS = 9
const MAX_CODE_BITS = 12
const CODES = 1 << MAX_CODE_BITS
const NONE = -1

/** Decompresses LZW data. Fails if the output would exceed `maxBytes`. */
export function decompress(bytes: Uint8Array, maxBytes: number): Decoded<Uint8Array> {
  // Each code above the literals is an earlier code plus one byte.
  const prefix = new Uint16Array(CODES)
  const byte = new Uint8Array(CODES)
  const length = new Uint16Array(CODES)
  for (let literal = 0; literal < CLEAR; literal++) {
    byte[literal] = literal
    length[literal] = 1
  }
  let output = new Uint8Array(Math.min(maxBytes, 4 * bytes.length + CLEAR))
  let size = 0
  let width = MIN_CODE_BITS
  let next = FIRST
  let last = NONE
  let bitBuffer = 0
  let bits = 0
  let pos = 0

  for (;;) {
    while (bits < width) {
      if (pos === bytes.length) return decodeErr('truncated')
      bitBuffer |= (bytes[pos++] as number) << bits
      bits += 8
    }
    const code = bitBuffer & ((1 << width) - 1)
    bitBuffer >>>= width
    bits -= width
    if (code === END) return decodeOk(output.subarray(0, size))
    if (code === CLEAR) {
      width = MIN_CODE_BITS
      next = FIRST
      last = NONE
      continue
    }
    const isNew = code === next && last !== NONE
    if (code >= next && !isNew) return decodeErr('malformed')
    const count = isNew ? (length[last] as number) + 1 : (length[code] as number)
    if (size + count > maxBytes) return decodeErr('too-much')
    if (size + count > output.length) output = grown(output, Math.min(maxBytes, 2 * (size + count)))
    let at = size + count
    // A code that is not in the table yet is the previous string plus its own first byte.
    if (isNew) at--
    for (let part = isNew ? last : code; ; part = prefix[part] as number) {
      output[--at] = byte[part] as number
      if (at === size) break
    }
    size += count
    if (isNew) output[size - 1] = output[size - count] as number
    if (last !== NONE && next < CODES) {
      prefix[next] = last
      byte[next] = output[size - count] as number
      length[next] = (length[last] as number) + 1
      next++
      if (next === 1 << width && width < MAX_CODE_BITS) width++
    }
    last = code
  }
}

function grown(output: Uint8Array<ArrayBuffer>, size: number): Uint8Array<ArrayBuffer> {
  const larger = new Uint8Array(size)
  larger.set(output)
  return larger
}

/** The last code is never assigned: the table is cleared first. */
const FULL = (1 << MAX_CODE_BITS) - 1

/** Compresses to the same bytes as Go's compress/lzw. */
export function compress(input: Uint8Array): Uint8Array {
  const bytes: number[] = []
  const table = new Map<number, number>()
  let width = MIN_CODE_BITS
  let newest = FIRST - 1
  let bitBuffer = 0
  let bits = 0
  const write = (code: number): void => {
    bitBuffer |= code << bits
    for (bits += width; bits >= 8; bits -= 8) {
      bytes.push(bitBuffer & 0xff)
      bitBuffer >>>= 8
    }
  }
  const count = (): void => {
    newest++
    if (newest === 1 << width) width++
    if (newest < FULL) return
    write(CLEAR)
    table.clear()
    width = MIN_CODE_BITS
    newest = FIRST - 1
  }

  write(CLEAR)
  let code = input[0]
  if (code !== undefined) {
    for (const byte of input.subarray(1)) {
      const key = code * CLEAR + byte
      const longer = table.get(key)
      if (longer !== undefined) {
        code = longer
        continue
      }
      write(code)
      code = byte
      count()
      if (newest >= FIRST) table.set(key, newest)
    }
    write(code)
    count()
  }
  write(END)
  if (bits > 0) bytes.push(bitBuffer)
  return Uint8Array.from(bytes)
}
