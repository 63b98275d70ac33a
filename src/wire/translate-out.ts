/** From the messages of our own protocol to what real members understand. */
import type { Outgoing } from '../core/protocol.ts'
import type { Update } from '../protocols/swim/update.ts'
import { ACK, NACK, PING, PING_REQ, type SwimBody } from '../protocols/swim/wire.ts'
import type { Address } from './address.ts'
import { LARGEST, type Part, type Source } from './codec/part.ts'
import type { Member } from './codec/stream.ts'
import { type Book, SELF } from './members/book.ts'
import type { Guests } from './members/guests.ts'

/** From this version on a member understands checksums. */
const CHECKSUM_VERSION = 5

/** What a message says, part by part. */
export function partsOf({ to, kind, body }: Outgoing, book: Book, guests: Guests): readonly Part[] {
  const { updates } = body as SwimBody
  const head = headOf(to, kind, body as SwimBody, book, guests)
  const news = updates.flatMap((update) => newsOf(update, book) ?? [])
  return head === null ? news : [head, ...news]
}

/** A list, as a stream carries it. */
export function membersOf(updates: readonly Update[], book: Book): readonly Member[] {
  return updates.flatMap((update) => entryOf(update, book) ?? [])
}

/** Where a message goes; undefined when nobody knows. */
export function destinationOf({ to, body }: Outgoing, book: Book, guests: Guests): Address | undefined {
  const { address } = body as SwimBody
  // The protocol knows where those are that it lists. The number 0 is one's own, and none of theirs.
  const listed = address > 0 ? book.addressAt(address) : undefined
  return guests.at(to)?.address ?? listed ?? book.whereIs(to)
}

/** Whether the receiver wants a checksum. */
export function wantsChecksum({ to }: Outgoing, book: Book): boolean {
  const most = book.saidBy(to)?.versions[1] ?? 0
  return most >= CHECKSUM_VERSION
}

function headOf(to: number, kind: number, body: SwimBody, book: Book, guests: Guests): Part | null {
  const seq = wrapped(body.ping)
  const nameOf = (index: number): string => guests.at(index)?.name ?? book.nameOf(index)
  switch (kind) {
    case PING:
      return { kind: 'ping', seq, node: nameOf(to), source: sourceOf(book) }
    case PING_REQ: {
      const target = book.whereIs(body.target)
      if (target === undefined) return null
      const asked = { node: nameOf(body.target), target, nack: body.nack }
      return { kind: 'indirect-ping', seq, ...asked, source: sourceOf(book) }
    }
    case ACK:
      return { kind: 'ack', seq }
    case NACK:
      return { kind: 'nack', seq }
    default:
      return null
  }
}

function newsOf({ word, member, incarnation, from, address, meta }: Update, book: Book): Part | null {
  // Serf says that among its own messages, which memberlist only carries; nobody gives a node of ours that command.
  if (word === 'left' || word === 'whose') return null
  const said = { node: book.nameOf(member), incarnation: wrapped(incarnation) }
  if (word !== 'alive') return { kind: word, ...said, from: book.nameOf(from) }
  const where = book.addressAt(address)
  const profile = book.profileAt(meta)
  if (where === undefined || profile === undefined) return null
  return { kind: 'alive', ...said, address: where, profile }
}

function entryOf({ word, member, incarnation, from, ...said }: Update, book: Book): Member | null {
  if (word === 'left' || word === 'whose') return null
  const isAlive = word === 'alive'
  const address = isAlive ? book.addressAt(said.address) : book.whereIs(member)
  const profile = isAlive ? book.profileAt(said.meta) : book.saidBy(member)
  if (address === undefined || profile === undefined) return null
  const state = word === 'dead' && from === member ? 'left' : word
  return { name: book.nameOf(member), address, profile, incarnation: wrapped(incarnation), state }
}

function sourceOf(book: Book): Source | null {
  const address = book.whereIs(SELF)
  return address === undefined ? null : { ...address, name: book.nameOf(SELF) }
}

/** A number of 32 bits, which begins anew after the largest, as Go's do. */
function wrapped(value: number): number {
  return value % (LARGEST + 1)
}
