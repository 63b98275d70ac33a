import type { Outgoing } from '../core/protocol.ts'
import type { Update } from '../protocols/swim/update.ts'
import { ACK, NACK, PING, PING_REQ, type SwimBody } from '../protocols/swim/wire.ts'
import type { Address } from './address.ts'
import { MAX_UINT32, type Part, type Source } from './codec/part.ts'
import type { Member } from './codec/stream.ts'
import { type MemberDirectory, SELF } from './members/book.ts'
import type { Guests } from './members/guests.ts'

/** The first protocol version that supports checksums. */
const CHECKSUM_VERSION = 5

/** Translates an outgoing message into memberlist parts. */
export function toWireParts(
  { to, kind, body }: Outgoing,
  directory: MemberDirectory,
  guests: Guests,
): readonly Part[] {
  const { updates } = body as SwimBody
  const head = outgoingProbe(to, kind, body as SwimBody, directory, guests)
  const news = updates.flatMap((update) => updateToPart(update, directory) ?? [])
  return head === null ? news : [head, ...news]
}

/** Translates updates into the member list of a push/pull. */
export function toWireMembers(updates: readonly Update[], directory: MemberDirectory): readonly Member[] {
  return updates.flatMap((update) => updateToEntry(update, directory) ?? [])
}

/** Returns a message's destination, or undefined if it is unknown. */
export function destinationOf(
  { to, body }: Outgoing,
  directory: MemberDirectory,
  guests: Guests,
): Address | undefined {
  const { address } = body as SwimBody
  // Prefer the address in the protocol's own list. Number 0 is the local address, never a peer's.
  const listed = address > 0 ? directory.addressAt(address) : undefined
  return guests.at(to)?.address ?? listed ?? directory.addressOf(to)
}

/** Whether the receiver supports checksums. */
export function wantsChecksum({ to }: Outgoing, directory: MemberDirectory): boolean {
  const maxVersion = directory.profileOf(to)?.versions[1] ?? 0
  return maxVersion >= CHECKSUM_VERSION
}

function outgoingProbe(
  to: number,
  kind: number,
  body: SwimBody,
  directory: MemberDirectory,
  guests: Guests,
): Part | null {
  const seq = toUint32(body.ping)
  const nameOf = (index: number): string => guests.at(index)?.name ?? directory.nameOf(index)
  switch (kind) {
    case PING:
      return { kind: 'ping', seq, node: nameOf(to), source: sourceOf(directory) }
    case PING_REQ: {
      const target = directory.addressOf(body.target)
      if (target === undefined) return null
      const asked = { node: nameOf(body.target), target, nack: body.nack }
      return { kind: 'indirect-ping', seq, ...asked, source: sourceOf(directory) }
    }
    case ACK:
      return { kind: 'ack', seq }
    case NACK:
      return { kind: 'nack', seq }
    default:
      return null
  }
}

function updateToPart(
  { word, member, incarnation, from, address, meta }: Update,
  directory: MemberDirectory,
): Part | null {
  // These belong to Serf's own messages, which memberlist only carries. A node in a real cluster is never
  // given those commands.
  if (word === 'left' || word === 'whose') return null
  const said = { node: directory.nameOf(member), incarnation: toUint32(incarnation) }
  if (word !== 'alive') return { kind: word, ...said, from: directory.nameOf(from) }
  const where = directory.addressAt(address)
  const profile = directory.profileAt(meta)
  if (where === undefined || profile === undefined) return null
  return { kind: 'alive', ...said, address: where, profile }
}

function updateToEntry(
  { word, member, incarnation, from, ...said }: Update,
  directory: MemberDirectory,
): Member | null {
  if (word === 'left' || word === 'whose') return null
  const isAlive = word === 'alive'
  const address = isAlive ? directory.addressAt(said.address) : directory.addressOf(member)
  const profile = isAlive ? directory.profileAt(said.meta) : directory.profileOf(member)
  if (address === undefined || profile === undefined) return null
  const state = word === 'dead' && from === member ? 'left' : word
  return { name: directory.nameOf(member), address, profile, incarnation: toUint32(incarnation), state }
}

function sourceOf(directory: MemberDirectory): Source | null {
  const address = directory.addressOf(SELF)
  return address === undefined ? null : { ...address, name: directory.nameOf(SELF) }
}

/** Wraps a number to 32 bits, like Go's uint32. */
function toUint32(value: number): number {
  return value % (MAX_UINT32 + 1)
}
