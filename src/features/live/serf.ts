/**
 * The part of Serf that a node needs on top of memberlist (hashicorp/serf, serf.go). Serf treats a leave
 * without a leave intent as a failure, lets an operator announce that intent for any member, and expects
 * members to acknowledge queries. Intents carry a Lamport time (Lamport 1978), and the later one wins.
 */
import { decode, encode } from '@msgpack/msgpack'
import { type Address, ipFromBytes } from './address.ts'
import { msgpackEnd } from './codec/msgpack.ts'
import { concatBytes, type Profile, type UserMessage } from './codec/part.ts'

const LEAVE = 0
const JOIN = 1
const PUSH_PULL = 2
const QUERY = 4
const QUERY_RESPONSE = 5
const ACK_FLAG = 1
const NODE_FILTER = 0
/** The metadata of a Serf member without tags: a magic byte and an empty map. */
const NO_TAGS = Uint8Array.of(0xff, 0x80)
/** Serf's protocol versions. Alertmanager and other users of memberlist have zeros here. */
const SERF_MIN_VERSION = 2
const SERF_MAX_VERSION = 5

/** Serf's state holds the Lamport time of each member and of its last few hundred events. */
const MAX_VALUES = 100_000
/** A query arrives once from each member that gossips it, so this many are remembered. */
const MAX_QUERIES = 512

/** Whether a profile belongs to a Serf or Consul agent. */
export function isSerf(profile: Profile | undefined): boolean {
  return profile?.versions[3] === SERF_MIN_VERSION && profile.versions[4] === SERF_MAX_VERSION
}

/** Returns empty metadata in the form that the profile's cluster expects. */
export function emptyMetaFor(profile: Profile): Uint8Array {
  return isSerf(profile) ? NO_TAGS : new Uint8Array(0)
}

/** A message to send: to one address, or to every live member if `to` is null. */
interface SerfReply {
  readonly to: Address | null
  readonly message: UserMessage
}

/** Serf's side of one member. It does no I/O. */
export interface SerfMember {
  /** Handles one of Serf's messages, or its state from a push/pull. */
  receive(bytes: Uint8Array): SerfReply | null
  /** Returns the leave intent. From then on the member no longer refutes one. */
  leave(): UserMessage
}

type Fields = Readonly<Record<string, unknown>>

export function createSerfMember(name: string): SerfMember {
  let clock = 0
  /** The time of the latest intent about this member. */
  let statusTime = 0
  let isLeaving = false
  const queries = new Set<string>()

  const refuteLeave = ({ Node, LTime }: Fields): SerfReply | null => {
    if (isLeaving || textOf(Node) !== name || countOf(LTime) <= statusTime) return null
    statusTime = ++clock
    return { to: null, message: serfMessage(JOIN, { LTime: statusTime, Node: name }) }
  }
  const acknowledge = ({ LTime, ID, Addr, Port, Flags, Filters }: Fields): SerfReply | null => {
    const host = Addr instanceof Uint8Array ? ipFromBytes(Addr) : null
    const port = countOf(Port)
    const query = { LTime: countOf(LTime), ID: countOf(ID) }
    const key = `${query.LTime} ${query.ID}`
    if (host === null || port > 65_535 || (countOf(Flags) & ACK_FLAG) === 0 || queries.has(key)) return null
    if (Array.isArray(Filters) && !Filters.every((filter) => selects(filter, name))) return null
    if (queries.add(key).size > MAX_QUERIES) queries.delete(queries.values().next().value as string)
    return {
      to: { host, port },
      message: serfMessage(QUERY_RESPONSE, { ...query, From: name, Flags: ACK_FLAG }),
    }
  }

  return {
    receive(bytes) {
      const [type] = bytes
      const fields: Fields = Object(bodyOf(bytes))
      // Queries have a clock of their own.
      if (type === QUERY) return acknowledge(fields)
      if (type === LEAVE || type === JOIN || type === PUSH_PULL)
        clock = Math.max(clock, countOf(fields.LTime))
      return type === LEAVE ? refuteLeave(fields) : null
    },
    leave() {
      isLeaving = true
      return serfMessage(LEAVE, { LTime: ++clock, Node: name, Prune: false })
    },
  }
}

/** Whether a query's filter lists the member by name. The other kind selects by tag, and it has no tags. */
function selects(filter: unknown, name: string): boolean {
  const names = filter instanceof Uint8Array && filter[0] === NODE_FILTER ? bodyOf(filter) : null
  return Array.isArray(names) && names.some((each) => textOf(each) === name)
}

/** Decodes what follows the type byte, with strings as bytes. Returns null if it is invalid. */
function bodyOf(bytes: Uint8Array): unknown {
  const end = msgpackEnd(bytes, 1, MAX_VALUES)
  if (!end.ok || end.value !== bytes.length) return null
  try {
    return decode(bytes.subarray(1), { rawStrings: true })
  } catch {
    return null
  }
}

function textOf(value: unknown): string | null {
  return value instanceof Uint8Array ? new TextDecoder().decode(value) : null
}

/** Returns a positive whole number, or 0 for anything else. */
function countOf(value: unknown): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : 0
}

function serfMessage(type: number, fields: Fields): UserMessage {
  return { kind: 'user', bytes: concatBytes([Uint8Array.of(type), encode(fields)]) }
}
