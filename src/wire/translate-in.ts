import type { Transport } from '../core/protocol.ts'
import { accusationUpdate, aliveUpdate, type Update } from '../protocols/swim/update.ts'
import { ACK, ANYWHERE, GOSSIP, NACK, PING, PING_REQ, type SwimBody } from '../protocols/swim/wire.ts'
import type { Address } from './address.ts'
import type { Part, Profile } from './codec/part.ts'
import type { Member } from './codec/stream.ts'
import { type MemberDirectory, NO_MEMBER, SELF } from './members/book.ts'
import type { Guests } from './members/guests.ts'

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
