import { type Address, formatHostPort } from '../address.ts'
import { MAX_REAL_MEMBERS } from './book.ts'

/** The number of guests remembered at a time. */
const GUESTS = 32
/** The total number of indexes, for members and guests. */
export const INDEXES = MAX_REAL_MEMBERS + GUESTS

/**
 * A peer that gets replies without being a known member: one that pings before its alive message has
 * arrived, or one that opened a stream, which does not name its sender. Guests take the indexes above the
 * members', round robin.
 */
export interface Guest {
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
