/**
 * Reads a zip file in memory. fflate inflates the entries, but its `unzipSync` does not report encryption, checks no
 * checksum, and cuts off an entry whose declared size is too small. So the directory is read here (PKWARE's APPNOTE, 4.3).
 */
import { crc32 } from 'node:zlib'
import { Inflate } from 'fflate'
import { CliError } from '../errors.ts'
import { decodeFileName, decoderFor } from './file-name.ts'

export interface ZipEntry {
  /** With forward slashes. A folder's name ends in one. */
  readonly name: string
  /** As declared. `read` never unpacks much more than this. */
  readonly size: number
  /** @throws a `CliError` if the entry is damaged or encrypted. */
  read(): Uint8Array
}

const MAX_ENTRIES = 100_000

const END = Buffer.from('PK\x05\x06', 'latin1')
const ZIP64_LOCATOR = 0x07064b50
const DIRECTORY_HEADER = 0x02014b50
const DIRECTORY_HEADER_BYTES = 46
const LOCAL_HEADER_BYTES = 30
const ZIP64_FIELD = 0x0001
const UNICODE_PATH_FIELD = 0x7075
/** Stands for a number that is in the Zip64 field. */
const IN_ZIP64_FIELD = 0xffffffff
const ENCRYPTED_FLAG = 1
const UTF8_FLAG = 0x800
const STORED = 0
const DEFLATED = 8
/** Deflate expands at most about a thousandfold, so a chunk yields at most 4 MB. */
const CHUNK_BYTES = 4096

interface Header {
  readonly name: Buffer
  readonly isUtf8: boolean
  readonly flags: number
  readonly method: number
  readonly checksum: number
  readonly size: number
  readonly packedSize: number
  readonly offset: number
}

/** Lists the entries without unpacking any. */
export function readZip(bytes: Uint8Array): ZipEntry[] {
  const zip = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const headers = orDamaged(() => readDirectory(zip))
  const decodeUnflagged = decoderFor(headers.filter(({ isUtf8 }) => !isUtf8).map(({ name }) => name))
  return headers.map((header) => ({
    name: (header.isUtf8 ? decodeFileName : decodeUnflagged)(header.name).replaceAll('\\', '/'),
    size: header.size,
    read: () => orDamaged(() => unpack(zip, header)),
  }))
}

/** A wrong offset shows as a read beyond the buffer, and wrong data as an error in fflate. */
function orDamaged<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof CliError ? error : damaged()
  }
}

function damaged(): CliError {
  return new CliError('The zip file is damaged, or is not a zip file.')
}

function readDirectory(zip: Buffer): Header[] {
  const { count, start } = findDirectory(zip)
  if (count > MAX_ENTRIES)
    throw new CliError(`The zip file has more than the limit of ${MAX_ENTRIES.toLocaleString('en')} entries.`)
  const headers: Header[] = []
  for (let at = start; headers.length < count;) {
    if (zip.readUInt32LE(at) !== DIRECTORY_HEADER) throw damaged()
    const nameEnd = at + DIRECTORY_HEADER_BYTES + zip.readUInt16LE(at + 28)
    const extraEnd = nameEnd + zip.readUInt16LE(at + 30)
    headers.push(readHeader(zip.subarray(at, nameEnd), extraFields(zip.subarray(nameEnd, extraEnd))))
    at = extraEnd + zip.readUInt16LE(at + 32)
  }
  // Entries that share their data can unpack to any size.
  if (headers.reduce((sum, { packedSize }) => sum + packedSize, 0) > zip.length) throw damaged()
  return headers
}

function findDirectory(zip: Buffer): { readonly count: number; readonly start: number } {
  const end = zip.lastIndexOf(END)
  if (end < 0) throw damaged()
  const isZip64 = end >= 20 && zip.readUInt32LE(end - 20) === ZIP64_LOCATOR
  if (!isZip64) return { count: zip.readUInt16LE(end + 10), start: zip.readUInt32LE(end + 16) }
  const end64 = readUInt64(zip, end - 12)
  return { count: readUInt64(zip, end64 + 32), start: readUInt64(zip, end64 + 48) }
}

function readHeader(header: Buffer, fields: ReadonlyMap<number, Buffer>): Header {
  let zip64Count = 0
  const numberAt = (at: number): number => {
    const value = header.readUInt32LE(at)
    const zip64 = fields.get(ZIP64_FIELD)
    return value === IN_ZIP64_FIELD && zip64 ? readUInt64(zip64, 8 * zip64Count++) : value
  }
  // The Unicode path follows a version and a checksum.
  const unicodePath = fields.get(UNICODE_PATH_FIELD)?.subarray(5)
  const flags = header.readUInt16LE(8)
  return {
    name: unicodePath ?? header.subarray(DIRECTORY_HEADER_BYTES),
    isUtf8: unicodePath !== undefined || (flags & UTF8_FLAG) !== 0,
    flags,
    method: header.readUInt16LE(10),
    checksum: header.readUInt32LE(16),
    // In the order of the Zip64 field.
    size: numberAt(24),
    packedSize: numberAt(20),
    offset: numberAt(42),
  }
}

function extraFields(extra: Buffer): Map<number, Buffer> {
  const fields = new Map<number, Buffer>()
  for (let at = 0; at + 4 <= extra.length;) {
    const end = at + 4 + extra.readUInt16LE(at + 2)
    fields.set(extra.readUInt16LE(at), extra.subarray(at + 4, end))
    at = end
  }
  return fields
}

function readUInt64(buffer: Buffer, at: number): number {
  return Number(buffer.readBigUInt64LE(at))
}

function unpack(zip: Buffer, { flags, method, checksum, size, packedSize, offset }: Header): Uint8Array {
  if (flags & ENCRYPTED_FLAG) throw new CliError('The zip file is encrypted with a password.')
  if (method !== STORED && method !== DEFLATED)
    throw new CliError('The zip file uses a compression other than Deflate. Unpack it first.')
  const start = offset + LOCAL_HEADER_BYTES + zip.readUInt16LE(offset + 26) + zip.readUInt16LE(offset + 28)
  const packed = zip.subarray(start, start + packedSize)
  const bytes = method === STORED ? packed : inflate(packed, size)
  if (bytes.length !== size || crc32(bytes) !== checksum) throw damaged()
  return bytes
}

/** Stops as soon as the data outgrows its declared size. */
function inflate(packed: Uint8Array, size: number): Uint8Array {
  const chunks: Uint8Array[] = []
  let length = 0
  const stream = new Inflate((chunk) => {
    length += chunk.length
    if (length > size) throw damaged()
    chunks.push(chunk)
  })
  for (let at = 0; at < packed.length; at += CHUNK_BYTES)
    stream.push(packed.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= packed.length)
  return Buffer.concat(chunks)
}
