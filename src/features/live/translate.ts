/** Translates between memberlist's wire messages and the simulator's SWIM messages. */
import type { Outgoing, Transport } from '../../sim/core/protocol.ts'
import {
  ACK,
  ANYWHERE,
  GOSSIP,
  NACK,
  PING,
  PING_REQ,
  type SwimBody,
} from '../../sim/protocols/swim/messages.ts'
import { accusationUpdate, aliveUpdate, type Update } from '../../sim/protocols/swim/update.ts'
import type { Address } from './address.ts'
import { MAX_UINT32, type Part, type Profile, type Source } from './codec/part.ts'
import type { Member } from './codec/stream.ts'
import { type Guests, type MemberDirectory, NO_MEMBER, SELF } from './member-directory.ts'

/** An incoming message in the simulator's form, with its transport. */
export interface IncomingSwimMessage {
  readonly kind: number
  readonly body: SwimBody
  readonly transport?: Transport
}

const EMPTY_BODY: SwimBody = {
  address: ANYWHERE,
  ping: 0,
  incarnation: 0,
  sender: 0,
  target: SELF,
  nack: false,
  updates: [],
}

/**
 * Translates the parts of a datagram. Each ping, ping-req, ack or nack becomes a message, and the first
 * piggybacks the updates. Updates alone become a gossip message. Pings for another name are dropped.
 */
export function translateParts(
  parts: readonly Part[],
  directory: MemberDirectory,
  guests: Guests,
): readonly IncomingSwimMessage[] {
  const heads = parts.flatMap((part) => incomingProbe(part, directory, guests) ?? [])
  const updates = parts.flatMap((part) => partToUpdate(part, directory) ?? [])
  const [first, ...rest] = heads
  if (first !== undefined) return [{ ...first, body: { ...first.body, updates } }, ...rest]
  return updates.length > 0 ? [{ kind: GOSSIP, body: { ...EMPTY_BODY, updates } }] : []
}

/** Translates a member list from a stream into a push/pull request or reply. */
export function translateList(
  kind: number,
  members: readonly Member[],
  directory: MemberDirectory,
): IncomingSwimMessage {
  return {
    kind,
    body: { ...EMPTY_BODY, updates: members.flatMap((member) => entryToUpdate(member, directory) ?? []) },
  }
}

function incomingProbe(part: Part, directory: MemberDirectory, guests: Guests): IncomingSwimMessage | null {
  switch (part.kind) {
    case 'ping': {
      const isForUs = part.node === '' || part.node === directory.nameOf(SELF)
      return isForUs ? { kind: PING, body: { ...EMPTY_BODY, ping: part.seq } } : null
    }
    case 'indirect-ping': {
      const { seq, node, target, nack } = part
      const member = directory.find(node)
      const index =
        member === NO_MEMBER ? guests.assign({ name: node, address: target, reply: null }) : member
      return { kind: PING_REQ, body: { ...EMPTY_BODY, ping: seq, target: index, nack } }
    }
    case 'ack':
      return { kind: ACK, body: { ...EMPTY_BODY, ping: part.seq } }
    case 'nack':
      return { kind: NACK, body: { ...EMPTY_BODY, ping: part.seq } }
    default:
      return null
  }
}

function partToUpdate(part: Part, directory: MemberDirectory): Update | null {
  switch (part.kind) {
    case 'alive':
      return aliveIn(part.node, part.incarnation, part.address, part.profile, directory)
    case 'suspect':
    case 'dead': {
      // memberlist ignores accusations against unknown members.
      const member = directory.find(part.node)
      const from = member === NO_MEMBER ? NO_MEMBER : directory.add(part.from)
      return from === NO_MEMBER ? null : accusationUpdate(part.kind, member, part.incarnation, from)
    }
    default:
      return null
  }
}

/** Translates a list entry. For a suspect or dead entry, the receiver counts as the accuser. */
function entryToUpdate(entry: Member, directory: MemberDirectory): Update | null {
  const { name, state, incarnation, address, profile } = entry
  if (state === 'alive') return aliveIn(name, incarnation, address, profile, directory)
  const member = directory.find(name)
  if (member === NO_MEMBER) return null
  if (state === 'left') return accusationUpdate('dead', member, incarnation, member)
  return accusationUpdate(state, member, incarnation, SELF)
}

function aliveIn(
  name: string,
  incarnation: number,
  address: Address,
  profile: Profile,
  directory: MemberDirectory,
): Update | null {
  const [minVersion, maxVersion] = profile.versions
  // memberlist rejects a member with an invalid version range.
  if (minVersion !== undefined && maxVersion !== undefined && (minVersion === 0 || minVersion > maxVersion))
    return null
  const member = directory.add(name)
  const noted = member === NO_MEMBER ? null : directory.record(member, address, profile)
  return noted === null ? null : aliveUpdate(member, incarnation, noted.address, noted.profile)
}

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
  const parts = updates.flatMap((update) => updateToPart(update, directory) ?? [])
  return head === null ? parts : [head, ...parts]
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
      const request = { node: nameOf(body.target), target, nack: body.nack }
      return { kind: 'indirect-ping', seq, ...request, source: sourceOf(directory) }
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
  const claim = { node: directory.nameOf(member), incarnation: toUint32(incarnation) }
  if (word !== 'alive') return { kind: word, ...claim, from: directory.nameOf(from) }
  const where = directory.addressAt(address)
  const profile = directory.profileAt(meta)
  if (where === undefined || profile === undefined) return null
  return { kind: 'alive', ...claim, address: where, profile }
}

function updateToEntry(
  { word, member, incarnation, from, ...claim }: Update,
  directory: MemberDirectory,
): Member | null {
  if (word === 'left' || word === 'whose') return null
  const isAlive = word === 'alive'
  const address = isAlive ? directory.addressAt(claim.address) : directory.addressOf(member)
  const profile = isAlive ? directory.profileAt(claim.meta) : directory.profileOf(member)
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
