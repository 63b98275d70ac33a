import { encode } from '@msgpack/msgpack'
import { type Address, ipToBytes } from '../address.ts'
import {
  ACK,
  ALIVE,
  DEAD,
  INDIRECT_PING,
  NACK,
  type Part,
  PING,
  type Profile,
  type Source,
  SUSPECT,
  USER,
} from './part.ts'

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
