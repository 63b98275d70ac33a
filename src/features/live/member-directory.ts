/**
 * Maps real members' names, addresses and metadata to the indexes and numbers that the protocols use, and
 * gives unlisted senders temporary indexes. The directory is bounded: untrusted input can fill it, after
 * which new members are rejected, but cannot grow it.
 */
import { type Address, formatHostPort } from './address.ts'
import type { Profile } from './codec/part.ts'

/** The index of the local node. Its address and profile also have the number 0. */
export const SELF = 0
export const NO_MEMBER = -1
/** The limit on members ever seen, including the local node. */
export const MAX_REAL_MEMBERS = 224
/** The limit on distinct addresses, and on distinct profiles, ever seen. */
const MAX_VALUES = 4096

export interface MemberDirectory {
  /** How often a name was rejected because the directory was full. */
  readonly rejected: number
  /** Returns a name's index, or NO_MEMBER if it is unknown. */
  find(name: string): number
  /** Returns a name's index, adding the name if it is new. Returns NO_MEMBER if the directory is full. */
  add(name: string): number
  nameOf(member: number): string
  /**
   * Records a member's address and profile and returns their numbers, or null if the directory is full.
   * Claims about the local node get numbers but are not recorded.
   */
  record(member: number, address: Address, profile: Profile): InternedIds | null
  /** The last address and profile recorded for a member, if any. */
  addressOf(member: number): Address | undefined
  profileOf(member: number): Profile | undefined
  /** Returns the member last recorded at an address, or NO_MEMBER. */
  memberAt(address: Address): number
  /** Look up an address or a profile by its number. */
  addressAt(number: number): Address | undefined
  profileAt(number: number): Profile | undefined
}

interface InternedIds {
  readonly address: number
  readonly profile: number
}

/** Creates a directory that contains only the local node. */
export function createMemberDirectory(name: string, address: Address, profile: Profile): MemberDirectory {
  const names = createInternTable<string>((text) => text, MAX_REAL_MEMBERS)
  const addresses = createInternTable(formatHostPort, MAX_VALUES)
  const profiles = createInternTable(profileKey, MAX_VALUES)
  const noted: (InternedIds | undefined)[] = []
  const at = new Map<number, number>()
  let turnedAway = 0

  const directory: MemberDirectory = {
    get rejected() {
      return turnedAway
    },
    find: names.find,
    add(wanted) {
      const member = names.of(wanted)
      if (member === NO_MEMBER) turnedAway++
      return member
    },
    nameOf: (member) => names.at(member) ?? '',
    record(member, where, advertised) {
      const numbers = { address: addresses.of(where), profile: profiles.of(copyProfile(advertised)) }
      if (numbers.address < 0 || numbers.profile < 0) return null
      if (member === SELF && noted[SELF] !== undefined) return numbers
      noted[member] = numbers
      at.set(numbers.address, member)
      return numbers
    },
    addressOf: (member) => addresses.at(noted[member]?.address ?? NO_MEMBER),
    profileOf: (member) => profiles.at(noted[member]?.profile ?? NO_MEMBER),
    memberAt: (where) => at.get(addresses.find(where)) ?? NO_MEMBER,
    addressAt: (number) => addresses.at(number),
    profileAt: (number) => profiles.at(number),
  }
  directory.record(directory.add(name), address, profile)
  return directory
}

function profileKey({ meta, versions }: Profile): string {
  return `${Buffer.from(meta).toString('hex')} ${Buffer.from(versions).toString('hex')}`
}

/** Copies a profile, whose arrays are views into a larger buffer. */
function copyProfile({ meta, versions }: Profile): Profile {
  return { meta: Uint8Array.from(meta), versions: Uint8Array.from(versions) }
}

/** Interns values as numbers from 0, because the protocols only compare addresses for equality. */
interface InternTable<Value> {
  /** Returns a value's number, assigning one if it is new. Returns −1 if the table is full. */
  of(value: Value): number
  /** Returns a value's number, or −1 if it has none. */
  find(value: Value): number
  at(number: number): Value | undefined
}

/** Creates a table for at most `capacity` values, compared by key. */
function createInternTable<Value>(keyOf: (value: Value) => string, capacity: number): InternTable<Value> {
  const numbers = new Map<string, number>()
  const values: Value[] = []
  return {
    of(value) {
      const key = keyOf(value)
      const known = numbers.get(key)
      if (known !== undefined) return known
      if (values.length === capacity) return -1
      numbers.set(key, values.length)
      return values.push(value) - 1
    },
    find: (value) => numbers.get(keyOf(value)) ?? -1,
    at: (number) => values[number],
  }
}

/** The number of guests remembered at a time. */
const GUESTS = 32
/** The total number of indexes, for members and guests. */
export const INDEXES = MAX_REAL_MEMBERS + GUESTS

/**
 * A peer that gets replies without being a known member: one that pings before its alive message has
 * arrived, or one that opened a stream, which does not name its sender. Guests take the indexes above the
 * members', round robin.
 */
interface Guest {
  /** Its name, if known. */
  readonly name: string
  readonly address: Address
  /** Replies on its stream, if it has one. */
  readonly reply: ((bytes: Uint8Array) => void) | null
}

export interface Guests {
  /**
   * Returns an index for a guest. Reuses that of a datagram guest at the same address, otherwise takes the
   * next.
   */
  assign(guest: Guest): number
  /** Returns the guest at an index, or undefined for a member's index. */
  at(index: number): Guest | undefined
}

export function createGuests(): Guests {
  const slots: (Guest | undefined)[] = []
  let next = 0
  const isAt = (guest: Guest | undefined, address: string): boolean =>
    guest !== undefined && guest.reply === null && formatHostPort(guest.address) === address
  return {
    assign(guest) {
      const address = formatHostPort(guest.address)
      const old = guest.reply === null ? slots.findIndex((other) => isAt(other, address)) : -1
      const seat = old < 0 ? next : old
      if (old < 0) next = (next + 1) % GUESTS
      slots[seat] = guest
      return MAX_REAL_MEMBERS + seat
    },
    at: (index) => slots[index - MAX_REAL_MEMBERS],
  }
}
