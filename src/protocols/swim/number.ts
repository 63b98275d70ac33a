/** 32-bit counters. */

// Incarnations and ping sequence numbers have 32 bits and wrap to 0, as in memberlist. That is harmless for
// pings, but incarnation 0 is older than any other: a member accused at the last one cannot refute, and stays
// dead until it is reaped.

const BITS = 32
const LARGEST = 4_294_967_295

/** Returns the next number, wrapping to 0. */
export function nextUint32(number: number): number {
  return number >= LARGEST ? 0 : number + 1
}

/** Whether a 32-bit number has this bit, counted from 0. */
export function hasBit(bit: number): boolean {
  return bit < BITS
}
