/** Encodes and decodes memberlist datagrams: single or compound, optionally compressed and checksummed. */
import { crc32 } from 'node:zlib'
import { decompress } from './lzw.ts'
import { readFields, readUintAt } from './msgpack.ts'
import { CHECKED, COMPOUND, COMPRESSED, concatBytes, type Part, readPart } from './part.ts'
import { type Decoded, type DecodeError, decodeErr, decodeOk } from './result.ts'

const MAX_BYTES = 65_536
const MAX_PARTS = 1024
/** The nesting limit for compound and compressed messages. memberlist itself needs one level of each. */
const MAX_DEPTH = 4
const CHECKSUM_BYTES = 4

/** memberlist's datagram size limit, chosen to fit one frame. */
const MAX_DATAGRAM_BYTES = 1400
/** A compound message has a one-byte count and a two-byte length per part. */
const MAX_IN_COMPOUND = 255
const LENGTH_BYTES = 2

/** The remaining limits for one datagram, shared by all its layers. */
interface Budget {
  bytes: number
  parts: number
}

/** Decodes a datagram. One invalid part rejects all of it. */
export function readDatagram(bytes: Uint8Array): Decoded<readonly Part[]> {
  if (bytes.length > MAX_BYTES) return decodeErr('too-much')
  const parts: Part[] = []
  const why = unpackChecked(bytes, parts)
  return why === null ? decodeOk(parts) : decodeErr(why)
}

function unpackChecked(bytes: Uint8Array, parts: Part[]): DecodeError | null {
  const budget = { bytes: MAX_BYTES, parts: MAX_PARTS }
  if (bytes[0] !== CHECKED) return unpack(bytes, 0, budget, parts)
  const start = 1 + CHECKSUM_BYTES
  if (bytes.length < start) return 'truncated'
  const rest = bytes.subarray(start)
  return readUintAt(bytes, 1, CHECKSUM_BYTES) === crc32(rest)
    ? unpack(rest, 0, budget, parts)
    : 'bad-checksum'
}

/** Appends a message's parts to `parts`. Returns an error, or null on success. */
function unpack(bytes: Uint8Array, depth: number, budget: Budget, parts: Part[]): DecodeError | null {
  if (depth > MAX_DEPTH) return 'too-much'
  const [type] = bytes
  if (type === COMPOUND) return unpackCompound(bytes, depth, budget, parts)
  if (type === COMPRESSED) {
    const payload = readCompressed(bytes.subarray(1), budget.bytes)
    if (!payload.ok) return payload.why
    budget.bytes -= payload.value.length
    return unpack(payload.value, depth + 1, budget, parts)
  }
  if (budget.parts-- === 0) return 'too-much'
  const part = readPart(bytes)
  if (part.ok) parts.push(part.value)
  return part.ok ? null : part.why
}

function unpackCompound(bytes: Uint8Array, depth: number, budget: Budget, parts: Part[]): DecodeError | null {
  const count = bytes[1] ?? 0
  let at = 2 + LENGTH_BYTES * count
  if (bytes.length < at) return 'truncated'
  for (let i = 0; i < count; i++) {
    const end = at + readUintAt(bytes, 2 + LENGTH_BYTES * i, LENGTH_BYTES)
    if (end > bytes.length) return 'truncated'
    const why = unpack(bytes.subarray(at, end), depth + 1, budget, parts)
    if (why !== null) return why
    at = end
  }
  return at === bytes.length ? null : 'malformed'
}

/** Decompresses a compressed message, given without its type byte. */
export function readCompressed(bytes: Uint8Array, maxBytes: number): Decoded<Uint8Array> {
  const fields = readFields(bytes)
  if (!fields.ok) return fields
  const algorithm = fields.value.uint('Algo', 255)
  const packed = fields.value.bytes('Buf', maxBytes)
  return fields.value.isValid && algorithm === 0 ? decompress(packed, maxBytes) : decodeErr('malformed')
}

/** Packs encoded parts, in order, into as few datagrams as possible, leaving `spareBytes` free in each. */
export function writeDatagrams(parts: readonly Uint8Array[], checked: boolean, spareBytes = 0): Uint8Array[] {
  const datagrams: Uint8Array[][] = []
  let free = 0
  for (const part of parts) {
    const size = part.length + LENGTH_BYTES
    const last = datagrams.at(-1)
    if (last !== undefined && size <= free && last.length < MAX_IN_COMPOUND) {
      last.push(part)
      free -= size
    } else {
      datagrams.push([part])
      free = MAX_DATAGRAM_BYTES - spareBytes - 2 - 1 - CHECKSUM_BYTES - size
    }
  }
  return datagrams.map(compound).map((bytes) => (checked ? withChecksum(bytes) : bytes))
}

function compound(parts: readonly Uint8Array[]): Uint8Array {
  const [only] = parts
  if (only !== undefined && parts.length === 1) return only
  const lengths = parts.flatMap(({ length }) => [length >> 8, length & 0xff])
  return concatBytes([Uint8Array.of(COMPOUND, parts.length, ...lengths), ...parts])
}

/** Prefixes the CRC-32 (IEEE 802.3), as memberlist does from protocol version 5 on. */
function withChecksum(bytes: Uint8Array): Uint8Array {
  const sum = crc32(bytes)
  return concatBytes([
    Uint8Array.of(CHECKED, sum >>> 24, (sum >>> 16) & 0xff, (sum >>> 8) & 0xff, sum & 0xff),
    bytes,
  ])
}
