/**
 * What one stream says in one direction. It has no length: whoever reads it reads on until the message is whole. Serf
 * compresses all of its streams; then the compressed text is whole at least.
 */
import { encode } from '@msgpack/msgpack'
import type { Address } from '../address.ts'
import { compress } from './compress.ts'
import { readCompressed } from './datagram.ts'
import { type FieldReader, readFields } from './fields.ts'
import { COMPRESSED, ERROR, type Part, type Profile, PUSH_PULL, USER } from './part.ts'
import { incarnationOf, nameIn, profileIn, readPart } from './read-part.ts'
import { type Decoded, got, refused } from './refusal.ts'
import { endOf } from './span.ts'
import { joined, memberFields, message } from './write-part.ts'

/** The longest stream that is read, before and after it is decompressed. */
export const MOST_BYTES = 4_194_304
const MOST_MEMBERS = 4096
const MOST_ERROR_BYTES = 1024

/** What memberlist's lists say of a member, in the order of its numbers. */
export const STATES = ['alive', 'suspect', 'dead', 'left'] as const

export interface Member {
  readonly name: string
  readonly address: Address
  readonly profile: Profile
  readonly incarnation: number
  readonly state: (typeof STATES)[number]
}

/** A whole member list, which is answered with another. */
export interface PushPull {
  readonly kind: 'push-pull'
  readonly join: boolean
  readonly members: readonly Member[]
  /** What the program that uses memberlist adds. */
  readonly user: Uint8Array
}

export interface RemoteError {
  readonly kind: 'error'
  readonly text: string
}

export type Speech = PushPull | RemoteError | Part

/** Reads what has come of a stream; `truncated` means that more must come. */
export function readStream(bytes: Uint8Array): Decoded<Speech> {
  if (bytes[0] !== COMPRESSED) return readSpeech(bytes)
  const end = endOf(bytes, 1)
  if (!end.ok) return end
  const text = readCompressed(bytes.subarray(1, end.value), MOST_BYTES)
  if (!text.ok) return whole(text)
  return whole(readSpeech(text.value))
}

/** What was compressed is all there: if it ends too soon, no more will come. */
function whole<T>(read: Decoded<T>): Decoded<T> {
  return !read.ok && read.why === 'truncated' ? refused('malformed') : read
}

function readSpeech(bytes: Uint8Array): Decoded<Speech> {
  if (bytes.length > MOST_BYTES) return refused('too-much')
  const [type] = bytes
  if (type === PUSH_PULL) return readPushPull(bytes)
  if (type === USER) return readUser(bytes)
  if (type === ERROR) {
    const fields = fieldsAt(bytes, 1)
    if (!fields.ok) return fields
    const text = fields.value.fields.text('Error', MOST_ERROR_BYTES)
    return got({ kind: 'error', text })
  }
  // A type that is none is refused at once, whatever comes after it.
  const end = endOf(bytes, 1)
  return readPart(end.ok ? bytes.subarray(0, end.value) : bytes)
}

/** The map that begins at `at`, and where it ends. */
function fieldsAt(bytes: Uint8Array, at: number) {
  const end = endOf(bytes, at)
  if (!end.ok) return end
  const fields = readFields(bytes.subarray(at, end.value))
  return fields.ok ? got({ fields: fields.value, end: end.value }) : fields
}

function readUser(bytes: Uint8Array): Decoded<Speech> {
  const head = fieldsAt(bytes, 1)
  if (!head.ok) return head
  const { fields, end } = head.value
  const length = fields.whole('UserMsgLen', MOST_BYTES)
  if (!fields.isSound) return refused('malformed')
  if (end + length > bytes.length) return refused('truncated')
  return got({ kind: 'user', bytes: bytes.subarray(end, end + length) })
}

function readPushPull(bytes: Uint8Array): Decoded<PushPull> {
  const head = fieldsAt(bytes, 1)
  if (!head.ok) return head
  const { fields } = head.value
  const count = fields.whole('Nodes', MOST_MEMBERS)
  const length = fields.whole('UserStateLen', MOST_BYTES)
  const join = fields.flag('Join')
  if (!fields.isSound) return refused('malformed')
  const members: Member[] = []
  let at = head.value.end
  for (let i = 0; i < count; i++) {
    const entry = fieldsAt(bytes, at)
    if (!entry.ok) return entry
    const member = memberIn(entry.value.fields)
    if (member === null) return refused('malformed')
    members.push(member)
    at = entry.value.end
  }
  if (at + length > bytes.length) return refused('truncated')
  return got({ kind: 'push-pull', join, members, user: bytes.subarray(at, at + length) })
}

function memberIn(fields: FieldReader): Member | null {
  const name = nameIn(fields, 'Name')
  const address = fields.address('Addr', 'Port')
  const state = STATES[fields.whole('State', STATES.length - 1)]
  const rest = { profile: profileIn(fields), ...incarnationOf(fields) }
  if (!fields.isSound || name === '' || address === null || state === undefined) return null
  return { name, address, state, ...rest }
}

/** Writes a list. */
export function writePushPull({ join, members, user }: Omit<PushPull, 'kind'>): Uint8Array {
  const head = message(PUSH_PULL, { Nodes: members.length, UserStateLen: user.length, Join: join })
  const entries = members.map(({ name, address, profile, incarnation, state }) =>
    encode({
      Name: name,
      ...memberFields(address, profile),
      Incarnation: incarnation,
      State: STATES.indexOf(state),
    }),
  )
  return packed(joined([head, ...entries, user]))
}

/** The shorter of a text and what it is when it is compressed. */
function packed(text: Uint8Array): Uint8Array {
  const shorter = message(COMPRESSED, { Algo: 0, Buf: compress(text) })
  return shorter.length < text.length ? shorter : text
}
