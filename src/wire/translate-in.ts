/** From what real members say to the messages of our own protocol. */

import type { Transport } from '../core/protocol.ts'
import { accusationOf, aliveOf, type Update } from '../protocols/swim/update.ts'
import { ACK, ANYWHERE, GOSSIP, NACK, PING, PING_REQ, type SwimBody } from '../protocols/swim/wire.ts'
import type { Address } from './address.ts'
import type { Part, Profile } from './codec/part.ts'
import type { Member } from './codec/stream.ts'
import { type Book, NOBODY, SELF } from './members/book.ts'
import type { Guests } from './members/guests.ts'

/** A message of our protocol, and how it came. */
export interface Heard {
  readonly kind: number
  readonly body: SwimBody
  readonly transport?: Transport
}

const NOTHING: SwimBody = {
  address: ANYWHERE,
  ping: 0,
  incarnation: 0,
  sender: 0,
  target: SELF,
  nack: false,
  updates: [],
}

/**
 * What the parts of a datagram say. Each question and each answer is a message of its own, and the first takes the news
 * along; news alone is gossip. What is meant for a process of another name is not heard.
 */
export function heardIn(parts: readonly Part[], book: Book, guests: Guests): readonly Heard[] {
  const heads = parts.flatMap((part) => headOf(part, book, guests) ?? [])
  const updates = parts.flatMap((part) => updateOf(part, book) ?? [])
  const [first, ...rest] = heads
  if (first !== undefined) return [{ ...first, body: { ...first.body, updates } }, ...rest]
  return updates.length > 0 ? [{ kind: GOSSIP, body: { ...NOTHING, updates } }] : []
}

/** A list that came by a stream, as a message of one of the two kinds that carry one. */
export function heardList(kind: number, members: readonly Member[], book: Book): Heard {
  return { kind, body: { ...NOTHING, updates: members.flatMap((member) => entryOf(member, book) ?? []) } }
}

function headOf(part: Part, book: Book, guests: Guests): Heard | null {
  switch (part.kind) {
    case 'ping': {
      const isForUs = part.node === '' || part.node === book.nameOf(SELF)
      return isForUs ? { kind: PING, body: { ...NOTHING, ping: part.seq } } : null
    }
    case 'indirect-ping': {
      const { seq, node, target, nack } = part
      const member = book.find(node)
      const index = member === NOBODY ? guests.seat({ name: node, address: target, reply: null }) : member
      return { kind: PING_REQ, body: { ...NOTHING, ping: seq, target: index, nack } }
    }
    case 'ack':
      return { kind: ACK, body: { ...NOTHING, ping: part.seq } }
    case 'nack':
      return { kind: NACK, body: { ...NOTHING, ping: part.seq } }
    default:
      return null
  }
}

function updateOf(part: Part, book: Book): Update | null {
  switch (part.kind) {
    case 'alive':
      return aliveIn(part.node, part.incarnation, part.address, part.profile, book)
    case 'suspect':
    case 'dead': {
      // Accusations of the unknown tell memberlist nothing.
      const member = book.find(part.node)
      const from = member === NOBODY ? NOBODY : book.enter(part.from)
      return from === NOBODY ? null : accusationOf(part.kind, member, part.incarnation, from)
    }
    default:
      return null
  }
}

/** An entry of a list; who is suspect or dead in it is accused by whoever hears it. */
function entryOf(entry: Member, book: Book): Update | null {
  const { name, state, incarnation, address, profile } = entry
  if (state === 'alive') return aliveIn(name, incarnation, address, profile, book)
  const member = book.find(name)
  if (member === NOBODY) return null
  if (state === 'left') return accusationOf('dead', member, incarnation, member)
  return accusationOf(state, member, incarnation, SELF)
}

function aliveIn(
  name: string,
  incarnation: number,
  address: Address,
  profile: Profile,
  book: Book,
): Update | null {
  const [least, most] = profile.versions
  // memberlist does not believe in a member that speaks no version.
  if (least !== undefined && most !== undefined && (least === 0 || least > most)) return null
  const member = book.enter(name)
  const noted = member === NOBODY ? null : book.note(member, address, profile)
  return noted === null ? null : aliveOf(member, incarnation, noted.address, noted.profile)
}
