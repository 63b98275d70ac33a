/** The messages of memberlist that travel as datagrams, alone or as the parts of one (hashicorp/memberlist, net.go). */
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

/** Incarnations and the numbers of pings have 32 bits. */
export const LARGEST = 0xffff_ffff
/** What a member says of itself besides its address. */
export interface Profile {
  readonly meta: Uint8Array
  /** What it speaks: least, most and current of memberlist, and the same of the program that uses it; or nothing. */
  readonly versions: Uint8Array
}

/** The sender of a ping, as it names itself. */
export interface Source extends Address {
  readonly name: string
}

export interface Ping {
  readonly kind: 'ping'
  readonly seq: number
  /** Whom it is for; a process of another name must not answer. */
  readonly node: string
  readonly source: Source | null
}

export interface IndirectPing {
  readonly kind: 'indirect-ping'
  readonly seq: number
  readonly node: string
  readonly target: Address
  /** Whether to say when no answer comes. */
  readonly nack: boolean
  readonly source: Source | null
}

export interface ProbeAnswer {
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

/** That a member is suspect or dead; of itself a member says so when it leaves. */
export interface Accusation {
  readonly kind: 'suspect' | 'dead'
  readonly node: string
  readonly incarnation: number
  readonly from: string
}

/** A message of the program that uses memberlist. */
export interface User {
  readonly kind: 'user'
  readonly bytes: Uint8Array
}

export type Part = Ping | IndirectPing | ProbeAnswer | Alive | Accusation | User
