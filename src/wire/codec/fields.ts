/** Reads the fields of a MessagePack map and validates their types and sizes. */
import { decode } from '@msgpack/msgpack'
import { type Address, ipFromBytes } from '../address.ts'
import { type Decoded, decodeErr, decodeOk } from './refusal.ts'
import { msgpackEnd } from './span.ts'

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
