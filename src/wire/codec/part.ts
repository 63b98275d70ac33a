/**
 * The memberlist messages that travel in datagrams, alone or as parts of a compound (hashicorp/memberlist,
 * net.go).
 */
import type { Address } from '../address.ts'

export const PING = 0
export const INDIRECT_PING = 1
export const ACK = 2
export const SUSPECT = 3
export const ALIVE = 4
export const DEAD = 5
export const PUSH_PULL = 6
export const COMPOUND = 7
export const USER = 8
export const COMPRESSED = 9
export const ENCRYPTED = 10
export const NACK = 11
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

export interface Ping {
  readonly kind: 'ping'
  readonly seq: number
  /** The intended receiver. A process with another name must not ack. */
  readonly node: string
  readonly source: Source | null
}

export interface IndirectPing {
  readonly kind: 'indirect-ping'
  readonly seq: number
  readonly node: string
  readonly target: Address
  /** Whether to send a nack if the target does not ack. */
  readonly nack: boolean
  readonly source: Source | null
}

export interface ProbeReply {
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
export interface Accusation {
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
