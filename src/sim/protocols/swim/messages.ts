/** SWIM's messages: their fields, piggybacking and sizes. */
import { DEAD, LIVE, SUSPECT } from '../../core/members/belief.ts'
import type { MessageKind, Outgoing } from '../../core/protocol.ts'
import { flipBit } from '../../core/records/event.ts'
import type { MessageEntry } from '../../core/records/round-details.ts'
import { type PiggybackBudget, takeBroadcasts } from './broadcast-queue.ts'
import { at } from './by-member.ts'
import { retransmitLimit } from './limits.ts'
import { nameHolder } from './name-conflicts.ts'
import { entriesFor, type PushPullList } from './push-pull-list.ts'
import type { SwimSettings } from './settings.ts'
import { memberCount, nodeAt, type SwimState } from './state.ts'
import { hasBit, type Update, updateBytes } from './update.ts'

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

/** Matches whichever process is on the destination node. */
export const ANYWHERE = -1

/** The body of every SWIM message. */
export interface SwimBody extends PushPullList {
  /** The destination address. A process with a different one ignores the message. */
  readonly address: number
  /** The sequence number of the ping that this is or answers, otherwise 0. */
  readonly ping: number
  /** In a ping: the sender's incarnation and address, with which an unknown sender is added. */
  readonly incarnation: number
  readonly sender: number
  /**
   * In a ping: the intended recipient. In a ping-req: whom to ping (`nack` requests a nack). In a vote: the
   * holder of the name.
   */
  readonly target: number
  readonly nack: boolean
}

/** Datagram capacity and MessagePack part sizes. */
const DATAGRAM_BYTES = 1400
const TCP_PACKET_BYTES = 10 * 1024 * 1024
const COMPOUND_BYTES = 2
const PART_BYTES = 2
const MEMBERLIST_BYTES: Readonly<Record<number, number>> = {
  [PING]: 70,
  [PING_REQ]: 91,
  [ACK]: 20,
  [NACK]: 11,
  [VOTE]: 90,
}
/** What Serf's network coordinate adds to an ack. */
const COORDINATE_BYTES = 130
/** The header size: the paper's 135 bytes are this plus six updates of 20. */
const PAPER_BYTES = 15
const LIST_BYTES = 30
const ENTRY_BYTES = 65

/**
 * Builds a message with exactly the given updates. It goes to the node that holds member `to`'s name or, if
 * addressed ANYWHERE, to node `to` itself.
 */
export function messageTo(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  updates: readonly Update[],
  settings: SwimSettings,
): Outgoing {
  const isResponse = kind === ACK || kind === NACK || kind === PUSH_PULL_REPLY || kind === VOTE
  const known = fields.address ?? (isResponse ? ANYWHERE : at(state.addresses, to))
  // Messages to a member that advertises another's address go to that node, which accepts them as its own.
  const other = nodeAt(known)
  const address = other < 0 ? known : ANYWHERE
  const node = other >= 0 ? other : address === ANYWHERE ? to : nameHolder(state, to)
  const body = bodyOf(kind, address, fields, updates)
  return { to: node, kind, body, bytes: bytesOf(kind, updates, settings) }
}

/** Builds a push-pull message. Every entry counts towards its size, written out or not. */
export function listMessageTo(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  { updates, baseline }: PushPullList,
  settings: SwimSettings,
): Outgoing {
  const message = messageTo(state, to, kind, fields, updates, settings)
  if (baseline === undefined) return message
  return {
    ...message,
    body: { ...(message.body as SwimBody), baseline },
    bytes: message.bytes + ENTRY_BYTES * baseline.count,
  }
}

/** By kind: the last body built. */
const lastBodies: SwimBody[] = []

/**
 * Reuses the previous body if it is equal. Thousands of nodes send the same one, and sharing keeps it in
 * cache.
 */
function bodyOf(
  kind: number,
  address: number,
  { ping = 0, incarnation = 0, sender = 0, target = 0, nack = false }: Partial<SwimBody>,
  updates: readonly Update[],
): SwimBody {
  const last = lastBodies[kind]
  const isRepeat =
    last !== undefined &&
    last.target === target &&
    last.ping === ping &&
    last.address === address &&
    last.incarnation === incarnation &&
    last.sender === sender &&
    last.nack === nack &&
    isSame(last.updates, updates)
  if (isRepeat) return last
  const body = { address, ping, incarnation, sender, target, nack, updates }
  lastBodies[kind] = body
  return body
}

function isSame(one: readonly Update[], other: readonly Update[]): boolean {
  if (one.length !== other.length) return false
  for (let index = 0; index < one.length; index++) if (one[index] !== other[index]) return false
  return true
}

/** The shared empty result. */
export const NO_MESSAGES: readonly Outgoing[] = []

/** Concatenates two message lists, without allocating in the usual case that one is empty. */
export function concatMessages(first: readonly Outgoing[], then: readonly Outgoing[]): readonly Outgoing[] {
  if (then.length === 0) return first
  return first.length === 0 ? then : [...first, ...then]
}

/** Returns the message with stream transport. */
export function byStream(message: Outgoing): Outgoing {
  return { ...message, transport: 'stream' }
}

/** Builds a message that piggybacks queued updates, after those in `first`. */
export function withPiggyback(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  settings: SwimSettings,
  first: readonly Update[] = [],
): Outgoing {
  // The queue is usually empty.
  if (state.queue.updates.length === 0) return messageTo(state, to, kind, fields, first, settings)
  const taken = takeBroadcasts(state.queue, budgetFor(state, kind, first.length, settings))
  return messageTo(state, to, kind, fields, first.length === 0 ? taken : [...first, ...taken], settings)
}

const BELIEF_OF = { alive: LIVE, suspect: SUSPECT, dead: DEAD, left: DEAD }

/**
 * The piggybacked updates, or the whole list of a push-pull. A name-conflict query says nothing about a
 * member's state.
 */
export function entriesIn(body: SwimBody): MessageEntry[] {
  return entriesFor(body).flatMap(({ word, member, incarnation }) =>
    word === 'whose' ? [] : [{ member, stamp: incarnation, belief: BELIEF_OF[word] }],
  )
}

/**
 * Returns a copy with one bit of the subject's incarnation flipped, or the same body if it has no such
 * update.
 */
export function garble(body: SwimBody, subject: number, bit: number): SwimBody {
  if (!hasBit(bit)) return body
  const updates = entriesFor(body)
  const at = updates.findIndex(({ member }) => member === subject)
  const update = updates[at]
  if (update === undefined) return body
  const incarnation = flipBit(update.incarnation, bit)
  const { baseline: _, ...head } = body
  return { ...head, updates: updates.with(at, { ...update, incarnation }) }
}

function budgetFor(
  state: SwimState,
  kind: number,
  reserved: number,
  settings: SwimSettings,
): PiggybackBudget {
  const { retransmitMult, updatesPerMessage } = settings
  const count = (updatesPerMessage === 0 ? Number.POSITIVE_INFINITY : updatesPerMessage) - reserved
  const transmits = retransmitLimit(retransmitMult, memberCount(state), settings)
  if (settings.dialect === 'paper') return { transmits, count, bytes: DATAGRAM_BYTES, overhead: 0 }
  const capacity = settings.tcpPackets ? TCP_PACKET_BYTES : DATAGRAM_BYTES
  const bytes = capacity - COMPOUND_BYTES - (headerBytes(kind, settings) ?? 0)
  return { transmits, count, bytes, overhead: PART_BYTES }
}

function headerBytes(kind: number, { dialect, coordinates }: SwimSettings): number | undefined {
  const bytes = MEMBERLIST_BYTES[kind]
  return kind === ACK && dialect === 'serf' && coordinates ? (bytes as number) + COORDINATE_BYTES : bytes
}

function bytesOf(kind: number, updates: readonly Update[], settings: SwimSettings): number {
  if (kind === PUSH_PULL || kind === PUSH_PULL_REPLY) return LIST_BYTES + ENTRY_BYTES * updates.length
  let bytes = 0
  for (const update of updates) bytes += updateBytes(update, settings)
  if (settings.dialect === 'paper') return PAPER_BYTES + bytes
  const header = headerBytes(kind, settings)
  const parts = updates.length + (header === undefined ? 0 : 1)
  // A single part needs no compound header.
  return (header ?? 0) + bytes + (parts > 1 ? COMPOUND_BYTES + PART_BYTES * parts : 0)
}
