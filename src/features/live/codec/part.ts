/**
 * Types, decoders and encoders for the memberlist messages that travel in datagrams, alone or as parts of a
 * compound (hashicorp/memberlist, net.go).
 */

import { encode } from '@msgpack/msgpack'
import { type Address, ipToBytes } from '../address.ts'
import { type FieldReader, readFields } from './msgpack.ts'
import { type Decoded, decodeErr, decodeOk } from './result.ts'

const PING = 0
const INDIRECT_PING = 1
const ACK = 2
const SUSPECT = 3
const ALIVE = 4
const DEAD = 5
export const PUSH_PULL = 6
export const COMPOUND = 7
export const USER = 8
export const COMPRESSED = 9
export const ENCRYPTED = 10
const NACK = 11
export const CHECKED = 12
export const ERROR = 13
export const LABEL = 244

/** Incarnation and sequence numbers are 32-bit. */
export const MAX_UINT32 = 0xffff_ffff
/** What a member advertises besides its address. */
export interface Profile {
  readonly meta: Uint8Array
  /**
   * The minimum, maximum and current protocol version of memberlist, then of the application. May be empty.
   */
  readonly versions: Uint8Array
}

/** The sender's own name and address in a ping. */
export interface Source extends Address {
  readonly name: string
}

interface Ping {
  readonly kind: 'ping'
  readonly seq: number
  /** The intended receiver. A process with another name must not ack. */
  readonly node: string
  readonly source: Source | null
}

interface IndirectPing {
  readonly kind: 'indirect-ping'
  readonly seq: number
  readonly node: string
  readonly target: Address
  /** Whether to send a nack if the target does not ack. */
  readonly nack: boolean
  readonly source: Source | null
}

interface ProbeReply {
  readonly kind: 'ack' | 'nack'
  readonly seq: number
}

export interface Alive {
  readonly kind: 'alive'
  readonly node: string
  readonly incarnation: number
  readonly address: Address
  readonly profile: Profile
}

/** A suspect or dead message. A member that leaves sends a dead message about itself. */
interface Accusation {
  readonly kind: 'suspect' | 'dead'
  readonly node: string
  readonly incarnation: number
  readonly from: string
}

/** An application message carried by memberlist. */
export interface UserMessage {
  readonly kind: 'user'
  readonly bytes: Uint8Array
}

export type Part = Ping | IndirectPing | ProbeReply | Alive | Accusation | UserMessage

/** memberlist's limit on metadata. It has no limit on names. */
const MAX_META_BYTES = 512
const MAX_NAME_BYTES = 255
const VERSIONS = 6

/** Decodes a single message that is neither compound nor compressed. */
export function readPart(bytes: Uint8Array): Decoded<Part> {
  const [type] = bytes
  if (type === undefined) return decodeErr('truncated')
  const rest = bytes.subarray(1)
  if (type === USER) return decodeOk({ kind: 'user', bytes: rest })
  const read = READERS[type]
  if (read === undefined) return decodeErr(errorForType(type))
  const fields = readFields(rest)
  if (!fields.ok) return fields
  const part = read(fields.value)
  return part !== null && fields.value.isValid ? decodeOk(part) : decodeErr('malformed')
}

/** Returns the error for a message type that has no decoder. */
function errorForType(type: number): 'encrypted' | 'labelled' | 'unknown-type' {
  return type === ENCRYPTED ? 'encrypted' : type === LABEL ? 'labelled' : 'unknown-type'
}

const READERS: Readonly<Record<number, (fields: FieldReader) => Part | null>> = {
  [PING]: (fields) => ({
    kind: 'ping',
    ...seqOf(fields),
    node: readMemberName(fields),
    source: sourceOf(fields),
  }),
  [INDIRECT_PING](fields) {
    const target = fields.address('Target', 'Port')
    if (target === null) return null
    const nack = fields.flag('Nack')
    const request = { node: readMemberName(fields), target, nack, source: sourceOf(fields) }
    return { kind: 'indirect-ping', ...seqOf(fields), ...request }
  },
  [ACK]: (fields) => ({ kind: 'ack', ...seqOf(fields) }),
  [NACK]: (fields) => ({ kind: 'nack', ...seqOf(fields) }),
  [SUSPECT]: (fields) => accusationIn(fields, 'suspect'),
  [DEAD]: (fields) => accusationIn(fields, 'dead'),
  [ALIVE](fields) {
    const node = readMemberName(fields)
    const address = fields.address('Addr', 'Port')
    if (node === '' || address === null) return null
    return { kind: 'alive', node, ...readIncarnation(fields), address, profile: readProfile(fields) }
  },
}

/** Reads a member name. An empty name is no member's. */
export function readMemberName(fields: FieldReader, field = 'Node'): string {
  return fields.text(field, MAX_NAME_BYTES)
}

export function readIncarnation(fields: FieldReader): { readonly incarnation: number } {
  return { incarnation: fields.uint('Incarnation', MAX_UINT32) }
}

/** Reads a member's metadata and versions. An incomplete version list counts as empty. */
export function readProfile(fields: FieldReader): Profile {
  const versions = fields.bytes('Vsn', MAX_NAME_BYTES)
  const meta = fields.bytes('Meta', MAX_META_BYTES)
  return { meta, versions: versions.subarray(0, versions.length < VERSIONS ? 0 : VERSIONS) }
}

function seqOf(fields: FieldReader): { readonly seq: number } {
  return { seq: fields.uint('SeqNo', MAX_UINT32) }
}

function accusationIn(fields: FieldReader, kind: Accusation['kind']): Accusation | null {
  const node = readMemberName(fields)
  const from = readMemberName(fields, 'From')
  return node === '' || from === '' ? null : { kind, node, ...readIncarnation(fields), from }
}

function sourceOf(fields: FieldReader): Source | null {
  const address = fields.address('SourceAddr', 'SourcePort')
  return address === null ? null : { ...address, name: readMemberName(fields, 'SourceNode') }
}

/** Encodes a single message. */
export function writePart(part: Part): Uint8Array {
  switch (part.kind) {
    case 'ping':
      return encodeTagged(PING, { SeqNo: part.seq, Node: part.node, ...sourceFields(part.source) })
    case 'indirect-ping': {
      const { seq, node, nack, target, source } = part
      const target4 = { Target: ipToBytes(target.host), Port: target.port }
      return encodeTagged(INDIRECT_PING, {
        SeqNo: seq,
        ...target4,
        Node: node,
        Nack: nack,
        ...sourceFields(source),
      })
    }
    case 'ack':
      return encodeTagged(ACK, { SeqNo: part.seq, Payload: null })
    case 'nack':
      return encodeTagged(NACK, { SeqNo: part.seq })
    case 'alive': {
      const { incarnation, node, address, profile } = part
      return encodeTagged(ALIVE, { Incarnation: incarnation, Node: node, ...memberFields(address, profile) })
    }
    case 'suspect':
    case 'dead': {
      const { kind, incarnation, node, from } = part
      return encodeTagged(kind === 'dead' ? DEAD : SUSPECT, {
        Incarnation: incarnation,
        Node: node,
        From: from,
      })
    }
    case 'user':
      return concatBytes([Uint8Array.of(USER), part.bytes])
  }
}

/** Returns the wire fields for a member's address, metadata and versions. */
export function memberFields({ host, port }: Address, { meta, versions }: Profile) {
  return { Addr: ipToBytes(host), Port: port, Meta: meta, Vsn: versions }
}

/** Encodes a type byte followed by a MessagePack map. */
export function encodeTagged(type: number, fields: object): Uint8Array {
  return concatBytes([Uint8Array.of(type), encode(fields)])
}

/** Concatenates byte arrays. */
export function concatBytes(pieces: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(pieces.reduce((size, piece) => size + piece.length, 0))
  let at = 0
  for (const piece of pieces) {
    bytes.set(piece, at)
    at += piece.length
  }
  return bytes
}

function sourceFields(source: Source | null): object {
  if (source === null) return {}
  return { SourceAddr: ipToBytes(source.host), SourcePort: source.port, SourceNode: source.name }
}
