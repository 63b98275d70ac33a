/** Reads untrusted MessagePack: finds where a value ends, and validates the fields of a map. */
import { decode } from '@msgpack/msgpack'
import { type Address, ipFromBytes } from '../address.ts'
import { type Decoded, decodeErr, decodeOk } from './result.ts'

/** Strings and binary data share one type on the wire, and binary data need not be valid UTF-8. */
const OPTIONS = { rawStrings: true }

/**
 * Reads fields by name. A missing or nil field reads as its zero value. So does an invalid field, which also
 * clears `isValid`, so that callers can read a whole message and check once.
 */
export interface FieldReader {
  readonly isValid: boolean
  uint(name: string, max: number): number
  bytes(name: string, max: number): Uint8Array
  text(name: string, maxBytes: number): string
  flag(name: string): boolean
  /** Reads an address from two fields. Returns null if the host field is empty. */
  address(host: string, port: string): Address | null
}

/** Decodes a map that must span all of `bytes`. */
export function readFields(bytes: Uint8Array): Decoded<FieldReader> {
  const end = msgpackEnd(bytes, 0)
  if (!end.ok) return end
  const map = end.value === bytes.length ? decodeMap(bytes) : null
  return map === null ? decodeErr('malformed') : decodeOk(fieldsOf(map))
}

function decodeMap(bytes: Uint8Array): object | null {
  try {
    const value = decode(bytes, OPTIONS)
    const isMap = typeof value === 'object' && !Array.isArray(value) && !(value instanceof Uint8Array)
    return isMap ? value : null
  } catch {
    return null
  }
}

const EMPTY = new Uint8Array(0)
const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function fieldsOf(map: object): FieldReader {
  const values = new Map<string, unknown>(Object.entries(map))
  let isSound = true
  const invalid = <T>(fallback: T): T => {
    isSound = false
    return fallback
  }
  const uint = (name: string, max: number): number => {
    const value = values.get(name) ?? 0
    const isWhole = typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max
    return isWhole ? value : invalid(0)
  }
  const bytes = (name: string, max: number): Uint8Array => {
    const value = values.get(name) ?? EMPTY
    return value instanceof Uint8Array && value.length <= max ? value : invalid(EMPTY)
  }
  return {
    get isValid() {
      return isSound
    },
    uint,
    bytes,
    text(name, maxBytes) {
      try {
        return UTF8.decode(bytes(name, maxBytes))
      } catch {
        return invalid('')
      }
    },
    flag(name) {
      const value = values.get(name) ?? false
      return typeof value === 'boolean' ? value : invalid(false)
    },
    address(host, port) {
      const written = bytes(host, 16)
      if (written.length === 0) return null
      const read = ipFromBytes(written)
      return read === null ? invalid(null) : { host: read, port: uint(port, 65_535) }
    },
  }
}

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
