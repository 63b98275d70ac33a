/** Converts positions into word offsets, which can be compared with the offsets of events. */
import { createRoundIndex, perTrace } from './derived.ts'
import { wordsBefore } from './position.ts'
import type { Trace } from './trace.ts'

/** A point between two events: a round and a word index in it. */
export interface EventOffset {
  readonly round: number
  /** The word index within the round. */
  readonly at: number
}

/** Returns the offset of a position. */
export function eventOffsetAt(trace: Trace, position: number): EventOffset {
  const round = Math.floor(position / trace.ticksPerRound)
  return { round, at: locators(trace).of(round)(position) }
}

/** Whether `a` comes before `b`. */
export function isOffsetBefore(a: EventOffset, b: EventOffset): boolean {
  return a.round < b.round || (a.round === b.round && a.at < b.at)
}

/** Most queries are about the same position. */
const MAX_ROUNDS = 4

const locators = perTrace((trace) => createRoundIndex(trace, createLocator, MAX_ROUNDS))

/** Returns a function that maps positions to word indices in one round and caches the last result. */
function createLocator(words: Uint32Array): (position: number) => number {
  let last = { position: Number.NaN, at: 0 }
  return (position) => {
    if (position !== last.position) last = { position, at: wordsBefore(words, position) }
    return last.at
  }
}
