/** The messages: what is in them, what they take along, and what they weigh. */
import { DEAD, LIVE, SUSPECT } from '../../core/belief.ts'
import { turnBit } from '../../core/bit.ts'
import type { MessageEntry } from '../../core/inspection.ts'
import type { MessageKind, Outgoing } from '../../core/protocol.ts'
import { at } from './by-member.ts'
import { retransmitLimit } from './limits.ts'
import { entriesFor, type List } from './list.ts'
import { placeOf } from './namesakes.ts'
import { hasBit } from './number.ts'
import { type Allowance, take } from './queue.ts'
import type { SwimSettings } from './settings.ts'
import { nodeAt, type SwimState, sizeOf } from './state.ts'
import { type Update, weightOf } from './update.ts'

export const PING = 0
export const PING_REQ = 1
export const ACK = 2
export const NACK = 3
export const GOSSIP = 4
export const PUSH_PULL = 5
export const PUSH_PULL_REPLY = 6
export const VOTE = 7

export const SWIM_MESSAGES: readonly MessageKind[] = [
  { name: 'ping', shape: 'ask', letter: 'P' },
  { name: 'ping-req', shape: 'ask', letter: 'R' },
  { name: 'ack', shape: 'answer', letter: 'A' },
  { name: 'nack', shape: 'answer', letter: 'N' },
  { name: 'gossip', shape: 'letter', letter: 'G' },
  { name: 'push-pull', shape: 'ask', letter: 'S' },
  { name: 'push-pull-reply', shape: 'answer', letter: 'B' },
  { name: 'vote', shape: 'answer', letter: 'V' },
]

/** Whoever is at the other end, whatever its address. */
export const ANYWHERE = -1

/** What every message carries. */
export interface SwimBody extends List {
  /** The address that it was sent to; a process that has another never gets it. */
  readonly address: number
  /** The number of the ping that it is or answers; 0 where there is none. */
  readonly ping: number
  /** Of a ping: the sender's incarnation and address, by which one that is not known is let in. */
  readonly incarnation: number
  readonly sender: number
  /** Of a ping: whom it is for. Of a ping-req: whom to ping, and whether to say when no answer comes. Of a vote: who is meant. */
  readonly target: number
  readonly nack: boolean
}

/** What a datagram holds, and what the parts of one weigh, as MessagePack packs them. */
const DATAGRAM_BYTES = 1400
const COMPOUND_BYTES = 2
const PART_BYTES = 2
const MEMBERLIST_BYTES: Readonly<Record<number, number>> = {
  [PING]: 70,
  [PING_REQ]: 91,
  [ACK]: 20,
  [NACK]: 11,
  [VOTE]: 90,
}
/** The paper's 135 bytes are six updates of 20 and this. */
const PAPER_BYTES = 15
const LIST_BYTES = 30
const ENTRY_BYTES = 65

/**
 * A message of a kind, with no more updates than are given. It is for the node that bears the name of member `to`; or, where
 * it goes to whoever is there, for the node `to` itself.
 */
export function letterTo(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  updates: readonly Update[],
  settings: SwimSettings,
): Outgoing {
  const isAnswer = kind === ACK || kind === NACK || kind === PUSH_PULL_REPLY || kind === VOTE
  const known = fields.address ?? (isAnswer ? ANYWHERE : at(state.addresses, to))
  // Whoever gives another's address gets no letter: that one does, and takes it as sent to its own.
  const other = nodeAt(known)
  const address = other < 0 ? known : ANYWHERE
  const place = other >= 0 ? other : address === ANYWHERE ? to : placeOf(state, to)
  const body = bodyOf(kind, address, fields, updates)
  return { to: place, kind, body, bytes: bytesOf(kind, updates, settings) }
}

/** The same with a whole list, of which every entry weighs, written out or not. */
export function listTo(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  { updates, baseline }: List,
  settings: SwimSettings,
): Outgoing {
  const letter = letterTo(state, to, kind, fields, updates, settings)
  if (baseline === undefined) return letter
  return {
    ...letter,
    body: { ...(letter.body as SwimBody), baseline },
    bytes: letter.bytes + ENTRY_BYTES * baseline.count,
  }
}

/** By kind: what was said last. */
const said: SwimBody[] = []

/** Thousands say the same at a time, and then share it: so it is found again where it was read before. */
function bodyOf(
  kind: number,
  address: number,
  { ping = 0, incarnation = 0, sender = 0, target = 0, nack = false }: Partial<SwimBody>,
  updates: readonly Update[],
): SwimBody {
  const last = said[kind]
  const isSaid =
    last !== undefined &&
    last.target === target &&
    last.ping === ping &&
    last.address === address &&
    last.incarnation === incarnation &&
    last.sender === sender &&
    last.nack === nack &&
    isSame(last.updates, updates)
  if (isSaid) return last
  const body = { address, ping, incarnation, sender, target, nack, updates }
  said[kind] = body
  return body
}

function isSame(one: readonly Update[], other: readonly Update[]): boolean {
  if (one.length !== other.length) return false
  for (let place = 0; place < one.length; place++) if (one[place] !== other[place]) return false
  return true
}

/** What a member sends as a rule. */
export const NOTHING: readonly Outgoing[] = []

/** What was sent first, and then the rest: as a rule one of them is nothing, and no list has to be made. */
export function andThen(first: readonly Outgoing[], then: readonly Outgoing[]): readonly Outgoing[] {
  if (then.length === 0) return first
  return first.length === 0 ? then : [...first, ...then]
}

/** The same message, by a stream. */
export function byStream(message: Outgoing): Outgoing {
  return { ...message, transport: 'stream' }
}

/** A message that takes along what is to be passed on. */
export function laden(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  settings: SwimSettings,
  first: readonly Update[] = [],
): Outgoing {
  // Most of the time there is no news.
  if (state.queue.news.length === 0) return letterTo(state, to, kind, fields, first, settings)
  const taken = take(state.queue, allowanceFor(state, kind, first.length, settings))
  return letterTo(state, to, kind, fields, first.length === 0 ? taken : [...first, ...taken], settings)
}

const BELIEF_OF = { alive: LIVE, suspect: SUSPECT, dead: DEAD, left: DEAD }

/** The piggybacked updates, or the whole list of a push-pull. A name-conflict query says nothing about a member's state. */
export function entriesIn(body: SwimBody): MessageEntry[] {
  return entriesFor(body).flatMap(({ word, member, incarnation }) =>
    word === 'whose' ? [] : [{ member, stamp: incarnation, belief: BELIEF_OF[word] }],
  )
}

/** A copy of a body in which one bit of a member's incarnation is turned over; the same body if it has no news of it. */
export function garble(body: SwimBody, subject: number, bit: number): SwimBody {
  if (!hasBit(bit)) return body
  const updates = entriesFor(body)
  const at = updates.findIndex(({ member }) => member === subject)
  const update = updates[at]
  if (update === undefined) return body
  const incarnation = turnBit(update.incarnation, bit)
  const { baseline: _, ...head } = body
  return { ...head, updates: updates.with(at, { ...update, incarnation }) }
}

function allowanceFor(state: SwimState, kind: number, reserved: number, settings: SwimSettings): Allowance {
  const { retransmitMult, updatesPerMessage } = settings
  const count = (updatesPerMessage === 0 ? Number.POSITIVE_INFINITY : updatesPerMessage) - reserved
  const transmits = retransmitLimit(retransmitMult, sizeOf(state), settings)
  if (settings.dialect === 'paper') return { transmits, count, bytes: DATAGRAM_BYTES, overhead: 0 }
  const bytes = DATAGRAM_BYTES - COMPOUND_BYTES - (MEMBERLIST_BYTES[kind] ?? 0)
  return { transmits, count, bytes, overhead: PART_BYTES }
}

function bytesOf(kind: number, updates: readonly Update[], settings: SwimSettings): number {
  if (kind === PUSH_PULL || kind === PUSH_PULL_REPLY) return LIST_BYTES + ENTRY_BYTES * updates.length
  let bytes = 0
  for (const update of updates) bytes += weightOf(update, settings)
  if (settings.dialect === 'paper') return PAPER_BYTES + bytes
  const header = MEMBERLIST_BYTES[kind]
  const parts = updates.length + (header === undefined ? 0 : 1)
  // One part travels by itself.
  return (header ?? 0) + bytes + (parts > 1 ? COMPOUND_BYTES + PART_BYTES * parts : 0)
}
