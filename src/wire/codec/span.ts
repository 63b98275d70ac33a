import { type Decoded, decodeErr, decodeOk } from './refusal.ts'

/** The default limit on values per message. memberlist's largest have a dozen or two. */
const DEFAULT_MAX_VALUES = 1024

/** The payload size of fixed-size types, by type byte. */
const FIXED: Readonly<Record<number, number>> = {
  192: 0,
  193: 0,
  194: 0,
  195: 0,
  202: 4,
  203: 8,
  204: 1,
  205: 2,
  206: 4,
  207: 8,
  208: 1,
  209: 2,
  210: 4,
  211: 8,
  212: 2,
  213: 3,
  214: 5,
  215: 9,
  216: 17,
}

/** Length-prefixed types: the size of the length field, and the extra bytes that it does not count. */
const BYTES: Readonly<Record<number, readonly [length: number, more: number]>> = {
  196: [1, 0],
  197: [2, 0],
  198: [4, 0],
  199: [1, 1],
  200: [2, 1],
  201: [4, 1],
  217: [1, 0],
  218: [2, 0],
  219: [4, 0],
}

/** Arrays and maps: the size of the count field, and the values per element. */
const VALUES: Readonly<Record<number, readonly [length: number, each: number]>> = {
  220: [2, 1],
  221: [4, 1],
  222: [2, 2],
  223: [4, 2],
}

/**
 * Returns the end offset of the MessagePack value at `at`, or `truncated`.
 *
 * Streams have no length prefix, so this is how a reader knows that a message is complete. It also guards the
 * decoder: a few bytes can announce billions of values or nest once per byte, and this scan proves that the
 * announced values are present and within the limit.
 */
export function msgpackEnd(bytes: Uint8Array, at: number, maxValues = DEFAULT_MAX_VALUES): Decoded<number> {
  let pos = at
  let values = 0
  for (let left = 1; left > 0; left--) {
    if (values++ === maxValues) return decodeErr('too-much')
    if (pos >= bytes.length) return decodeErr('truncated')
    const head = bytes[pos++] as number
    const sized = BYTES[head]
    const counted = VALUES[head]
    if (sized !== undefined) {
      const [length, more] = sized
      if (length > bytes.length - pos) return decodeErr('truncated')
      pos += length + more + readUintAt(bytes, pos, length)
    } else if (counted !== undefined) {
      const [length, each] = counted
      if (length > bytes.length - pos) return decodeErr('truncated')
      left += each * readUintAt(bytes, pos, length)
      pos += length
    } else if (head >= 128 && head < 144) left += 2 * (head - 128)
    else if (head >= 144 && head < 160) left += head - 144
    else if (head >= 160 && head < 192) pos += head - 160
    else pos += FIXED[head] ?? 0
  }
  return pos <= bytes.length ? decodeOk(pos) : decodeErr('truncated')
}

/** Reads a big-endian unsigned integer of `length` bytes. */
export function readUintAt(bytes: Uint8Array, at: number, length: number): number {
  let value = 0
  for (let i = at; i < at + length; i++) value = value * 256 + (bytes[i] as number)
  return value
}
