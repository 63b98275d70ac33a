/**
 * Maps real members' names, addresses and metadata to the indexes and numbers that the protocols use. The
 * directory is bounded: untrusted input can fill it, after which new members are rejected, but cannot grow
 * it.
 */
import { type Address, writeAddress } from '../address.ts'
import type { Profile } from '../codec/part.ts'
import { createNumbers } from './numbers.ts'

/** The index of the local node. Its address and profile also have the number 0. */
export const SELF = 0
export const NOBODY = -1
/** The limit on members ever seen, including the local node. */
export const MEMBERS = 224
/** The limit on distinct addresses, and on distinct profiles, ever seen. */
const MOST_VALUES = 4096

export interface Book {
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
  record(member: number, address: Address, profile: Profile): Noted | null
  /** The last address and profile recorded for a member, if any. */
  addressOf(member: number): Address | undefined
  profileOf(member: number): Profile | undefined
  /** Returns the member last recorded at an address, or NO_MEMBER. */
  memberAt(address: Address): number
  /** Look up an address or a profile by its number. */
  addressAt(number: number): Address | undefined
  profileAt(number: number): Profile | undefined
}

export interface Noted {
  readonly address: number
  readonly profile: number
}

/** Creates a directory that contains only the local node. */
export function createBook(name: string, address: Address, profile: Profile): Book {
  const names = createNumbers<string>((text) => text, MEMBERS)
  const addresses = createNumbers(writeAddress, MOST_VALUES)
  const profiles = createNumbers(profileKey, MOST_VALUES)
  const noted: (Noted | undefined)[] = []
  const at = new Map<number, number>()
  let turnedAway = 0

  const directory: Book = {
    get rejected() {
      return turnedAway
    },
    find: names.find,
    add(wanted) {
      const member = names.of(wanted)
      if (member === NOBODY) turnedAway++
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
    addressOf: (member) => addresses.at(noted[member]?.address ?? NOBODY),
    profileOf: (member) => profiles.at(noted[member]?.profile ?? NOBODY),
    memberAt: (where) => at.get(addresses.find(where)) ?? NOBODY,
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
