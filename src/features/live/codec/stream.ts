/**
 * Encodes and decodes the message that a memberlist TCP stream carries in one direction. There is no length
 * prefix, so a reader retries until the message is complete. Serf compresses all its streams, and the
 * compressed payload does have a length.
 */
import { encode } from '@msgpack/msgpack'
import type { Address } from '../address.ts'
import { readCompressed } from './datagram.ts'
import { compress } from './lzw.ts'
import { type FieldReader, msgpackEnd, readFields } from './msgpack.ts'
import {
  COMPRESSED,
  concatBytes,
  ERROR,
  encodeTagged,
  memberFields,
  type Part,
  type Profile,
  PUSH_PULL,
  readIncarnation,
  readMemberName,
  readPart,
  readProfile,
  USER,
} from './part.ts'
import { type Decoded, decodeErr, decodeOk } from './result.ts'

/** The size limit of a stream, both before and after decompression. */
export const MAX_STREAM_BYTES = 4_194_304
const MAX_MEMBERS = 4096
const MAX_ERROR_BYTES = 1024

/** memberlist's member states, indexed by their wire value. */
export const STATES = ['alive', 'suspect', 'dead', 'left'] as const

export interface Member {
  readonly name: string
  readonly address: Address
  readonly profile: Profile
  readonly incarnation: number
  readonly state: (typeof STATES)[number]
}

/** A full member list. The receiver replies with its own. */
export interface PushPull {
  readonly kind: 'push-pull'
  readonly join: boolean
  readonly members: readonly Member[]
  /** The application's state. */
  readonly user: Uint8Array
}

interface RemoteError {
  readonly kind: 'error'
  readonly text: string
}

export type StreamMessage = PushPull | RemoteError | Part

/** Decodes the bytes received so far. `truncated` means that more are needed. */
export function readStream(bytes: Uint8Array): Decoded<StreamMessage> {
  if (bytes[0] !== COMPRESSED) return readUncompressed(bytes)
  const end = msgpackEnd(bytes, 1)
  if (!end.ok) return end
  const text = readCompressed(bytes.subarray(1, end.value), MAX_STREAM_BYTES)
  if (!text.ok) return requireComplete(text)
  return requireComplete(readUncompressed(text.value))
}

/** A decompressed payload is complete, so a truncated message in it is malformed. */
function requireComplete<T>(read: Decoded<T>): Decoded<T> {
  return !read.ok && read.why === 'truncated' ? decodeErr('malformed') : read
}

function readUncompressed(bytes: Uint8Array): Decoded<StreamMessage> {
  if (bytes.length > MAX_STREAM_BYTES) return decodeErr('too-much')
  const [type] = bytes
  if (type === PUSH_PULL) return readPushPull(bytes)
  if (type === USER) return readUser(bytes)
  if (type === ERROR) {
    const fields = fieldsAt(bytes, 1)
    if (!fields.ok) return fields
    const text = fields.value.fields.text('Error', MAX_ERROR_BYTES)
    return decodeOk({ kind: 'error', text })
  }
  // An unknown type is rejected at once, whatever follows it.
  const end = msgpackEnd(bytes, 1)
  return readPart(end.ok ? bytes.subarray(0, end.value) : bytes)
}

/** Decodes the map at offset `at` and returns it with its end offset. */
function fieldsAt(bytes: Uint8Array, at: number) {
  const end = msgpackEnd(bytes, at)
  if (!end.ok) return end
  const fields = readFields(bytes.subarray(at, end.value))
  return fields.ok ? decodeOk({ fields: fields.value, end: end.value }) : fields
}

function readUser(bytes: Uint8Array): Decoded<StreamMessage> {
  const head = fieldsAt(bytes, 1)
  if (!head.ok) return head
  const { fields, end } = head.value
  const length = fields.uint('UserMsgLen', MAX_STREAM_BYTES)
  if (!fields.isValid) return decodeErr('malformed')
  if (end + length > bytes.length) return decodeErr('truncated')
  return decodeOk({ kind: 'user', bytes: bytes.subarray(end, end + length) })
}

function readPushPull(bytes: Uint8Array): Decoded<PushPull> {
  const head = fieldsAt(bytes, 1)
  if (!head.ok) return head
  const { fields } = head.value
  const count = fields.uint('Nodes', MAX_MEMBERS)
  const length = fields.uint('UserStateLen', MAX_STREAM_BYTES)
  const join = fields.flag('Join')
  if (!fields.isValid) return decodeErr('malformed')
  const members: Member[] = []
  let at = head.value.end
  for (let i = 0; i < count; i++) {
    const entry = fieldsAt(bytes, at)
    if (!entry.ok) return entry
    const member = memberIn(entry.value.fields)
    if (member === null) return decodeErr('malformed')
    members.push(member)
    at = entry.value.end
  }
  if (at + length > bytes.length) return decodeErr('truncated')
  return decodeOk({ kind: 'push-pull', join, members, user: bytes.subarray(at, at + length) })
}

function memberIn(fields: FieldReader): Member | null {
  const name = readMemberName(fields, 'Name')
  const address = fields.address('Addr', 'Port')
  const state = STATES[fields.uint('State', STATES.length - 1)]
  const rest = { profile: readProfile(fields), ...readIncarnation(fields) }
  if (!fields.isValid || name === '' || address === null || state === undefined) return null
  return { name, address, state, ...rest }
}

/** Encodes a push/pull message. */
export function writePushPull({ join, members, user }: Omit<PushPull, 'kind'>): Uint8Array {
  const head = encodeTagged(PUSH_PULL, { Nodes: members.length, UserStateLen: user.length, Join: join })
  const entries = members.map(({ name, address, profile, incarnation, state }) =>
    encode({
      Name: name,
      ...memberFields(address, profile),
      Incarnation: incarnation,
      State: STATES.indexOf(state),
    }),
  )
  return compressIfShorter(concatBytes([head, ...entries, user]))
}

/** Compresses a message if that makes it shorter. */
function compressIfShorter(text: Uint8Array): Uint8Array {
  const shorter = encodeTagged(COMPRESSED, { Algo: 0, Buf: compress(text) })
  return shorter.length < text.length ? shorter : text
}

/** A contiguous buffer for a stream's bytes. It grows by doubling, so appends take amortised linear time. */
export interface StreamBuffer {
  /** Appends a chunk. Returns false if that would exceed the size limit. */
  add(chunk: Uint8Array): boolean
  readonly bytes: Uint8Array
}

const FIRST_BYTES = 4096

/** Creates an empty buffer with a size limit. */
export function createStreamBuffer(maxBytes: number): StreamBuffer {
  let buffer = new Uint8Array(FIRST_BYTES)
  let size = 0
  return {
    add(chunk) {
      const needed = size + chunk.length
      if (needed > maxBytes) return false
      if (needed > buffer.length) {
        const longer = new Uint8Array(Math.max(needed, 2 * buffer.length))
        longer.set(buffer)
        buffer = longer
      }
      buffer.set(chunk, size)
      size = needed
      return true
    },
    get bytes() {
      return buffer.subarray(0, size)
    },
  }
}
