/** The fields of a message: a MessagePack map, of which each field is what it must be, or the message is refused. */
import { decode } from '@msgpack/msgpack'
import { type Address, hostOf } from '../address.ts'
import { type Decoded, got, refused } from './refusal.ts'
import { endOf } from './span.ts'

/** Strings and blobs are one type on the wire, and a blob need not be text. */
const OPTIONS = { rawStrings: true }

/**
 * Reads fields one by one. What is missing or nil is nothing: zero, empty, false. What is not of its type is read as
 * nothing too, and `isSound` says so in the end, so that a message can be read in one go.
 */
export interface FieldReader {
  readonly isSound: boolean
  whole(name: string, most: number): number
  bytes(name: string, most: number): Uint8Array
  text(name: string, mostBytes: number): string
  flag(name: string): boolean
  /** The address in two fields; null when the first is empty. */
  address(host: string, port: string): Address | null
}

/** Reads a map that fills the bytes to their end. */
export function readFields(bytes: Uint8Array): Decoded<FieldReader> {
  const end = endOf(bytes, 0)
  if (!end.ok) return end
  const map = end.value === bytes.length ? decodeMap(bytes) : null
  return map === null ? refused('malformed') : got(fieldsOf(map))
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
  const unsound = <T>(nothing: T): T => {
    isSound = false
    return nothing
  }
  const whole = (name: string, most: number): number => {
    const value = values.get(name) ?? 0
    const isWhole = typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= most
    return isWhole ? value : unsound(0)
  }
  const bytes = (name: string, most: number): Uint8Array => {
    const value = values.get(name) ?? EMPTY
    return value instanceof Uint8Array && value.length <= most ? value : unsound(EMPTY)
  }
  return {
    get isSound() {
      return isSound
    },
    whole,
    bytes,
    text(name, mostBytes) {
      try {
        return UTF8.decode(bytes(name, mostBytes))
      } catch {
        return unsound('')
      }
    },
    flag(name) {
      const value = values.get(name) ?? false
      return typeof value === 'boolean' ? value : unsound(false)
    },
    address(host, port) {
      const written = bytes(host, 16)
      if (written.length === 0) return null
      const read = hostOf(written)
      return read === null ? unsound(null) : { host: read, port: whole(port, 65_535) }
    },
  }
}
