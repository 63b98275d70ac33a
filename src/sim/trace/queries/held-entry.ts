/** Reads what an observer holds about a member from a frame. */

import type { Frame } from '../frame.ts'

/** What an observer holds about a member. */
export interface HeldEntry {
  readonly stamp: number
  /** When the stamp arrived. */
  readonly heardTick: number
  /** The observer's notes, as the protocol declares them. */
  readonly notes: readonly number[]
}

/** Returns the entry at a pair index of a frame. */
export function entryIn(frame: Frame, pair: number): HeldEntry {
  return {
    stamp: frame.stamps[pair] as number,
    heardTick: frame.learnedTicks[pair] as number,
    notes: frame.notes.map((values) => values[pair] as number),
  }
}
