/** SWIM's membership updates, their sizes, and the 32-bit arithmetic of incarnations. */

import type { UpdateType } from './precedence.ts'
import type { SwimSettings } from './settings.ts'

/** An update about one member. Immutable plain data, whose keys scripts can read and must not change. */
export interface Update {
  /** `left` is a force-leave intent and `whose` a name-conflict query: see serf.ts. */
  readonly word: UpdateType | 'left' | 'whose'
  readonly member: number
  readonly incarnation: number
  /** The originator; for an alive, the member itself. */
  readonly from: number
  /** The member's address and metadata. Only an alive carries them. */
  readonly address: number
  readonly meta: number
  /** The node that claims the member's name. Only meaningful in an alive or a query. */
  readonly place: number
}

/** The paper's message of 135 bytes has room for six updates. */
const PAPER_BYTES = 20
/** MessagePack sizes, with short names and addresses. */
const ALIVE_BYTES = 59
const ACCUSATION_BYTES = 33

/** Builds an alive update. */
export function aliveUpdate(
  member: number,
  incarnation: number,
  address: number,
  meta: number,
  place = member,
): Update {
  return { word: 'alive', member, incarnation, from: member, address, meta, place }
}

/** Builds a suspect or dead update. */
export function accusationUpdate(
  word: 'suspect' | 'dead',
  member: number,
  incarnation: number,
  from: number,
): Update {
  return { word, member, incarnation, from, address: 0, meta: 0, place: member }
}

/** Builds a force-leave intent. */
export function leaveIntentUpdate(member: number, incarnation: number): Update {
  return { word: 'left', member, incarnation, from: member, address: 0, meta: 0, place: member }
}

/** Builds a name-conflict query, given its tick and the asking node's index and address. */
export function conflictQuery(member: number, queryTick: number, place: number, address: number): Update {
  return { word: 'whose', member, incarnation: queryTick, from: member, address, meta: 0, place }
}

/** Returns an update's size in bytes. */
export function updateBytes({ word }: Update, { dialect }: Pick<SwimSettings, 'dialect'>): number {
  if (dialect === 'paper') return PAPER_BYTES
  return word === 'alive' ? ALIVE_BYTES : ACCUSATION_BYTES
}

// Incarnations and ping sequence numbers have 32 bits and wrap to 0, as in memberlist. That is harmless for
// pings, but incarnation 0 is older than any other: a member accused at the last one cannot refute, and stays
// dead until it is reaped.

const BITS = 32
const LARGEST = 4_294_967_295

/** Returns the next number, wrapping to 0. */
export function nextUint32(number: number): number {
  return number >= LARGEST ? 0 : number + 1
}

/** Whether a 32-bit number has this bit, counted from 0. */
export function hasBit(bit: number): boolean {
  return bit < BITS
}
