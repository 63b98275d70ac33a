/**
 * Maps real members' names, addresses and metadata to the indexes and numbers that the protocols use. The
 * directory is bounded: untrusted input can fill it, after which new members are rejected, but cannot grow
 * it.
 */
import { type Address, formatHostPort } from '../address.ts'
import type { Profile } from '../codec/part.ts'
import { createInternTable } from './numbers.ts'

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

export interface InternedIds {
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
