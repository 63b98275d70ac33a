/** Finds the first event at which two runs diverge. */
import { digestHex } from '../../core/digest.ts'
import { perTrace } from '../derived.ts'
import { createRoundIndex } from '../round-index.ts'
import type { Trace } from '../trace.ts'
import {
  countEvents,
  type EncodedEvent,
  fingerprintEvents,
  isSameEvent,
  type PlainEvent,
  plainEventsOf,
} from './plain-events.ts'

export interface TraceDivergence {
  readonly tick: number
  /**
   * The event that only the first run has there, and the one that only the second has; null if there is none.
   */
  readonly first: PlainEvent | null
  readonly second: PlainEvent | null
  /** The number of common events before it; null if some have been evicted. */
  readonly alike: number | null
}

/** Returns the first divergence, or null if the runs are equal before `position`. */
export function findTraceDivergence(one: Trace, other: Trace, position: number): TraceDivergence | null {
  const { ticksPerRound } = one
  // With different round lengths, ticks are not comparable.
  if (other.ticksPerRound !== ticksPerRound) return { tick: 0, first: null, second: null, alike: 0 }
  const rounds = Math.min(Math.ceil(position / ticksPerRound), one.rounds, other.rounds)
  let round = firstDifferentRound(one, other, rounds)
  // Only the digest of an evicted round is known.
  if (round < rounds && !(one.holds(round) && other.holds(round)))
    return { tick: round * ticksPerRound, first: null, second: null, alike: null }
  // The digests also differ if a node merely woke and did nothing, which does not count.
  while (round < rounds && fingerprints(one).of(round) === fingerprints(other).of(round)) round++
  return round < rounds ? divergenceInRound(one, other, round, position) : null
}

/** Finds the divergence in a round whose events differ. */
function divergenceInRound(
  one: Trace,
  other: Trace,
  round: number,
  position: number,
): TraceDivergence | null {
  const [here, there] = [plainEventsOf(one.wordsOf(round)), plainEventsOf(other.wordsOf(round))]
  let index = 0
  for (; index < Math.min(here.length, there.length); index++) {
    const [event, its] = [here[index], there[index]]
    if (event && its && !isSameEvent(event, its)) break
  }
  const tick = Math.min(here[index]?.tick ?? position, there[index]?.tick ?? position)
  if (tick >= position) return null
  const earlier = one.heldFrom(round) === 0 ? counts(one).between(0, round - 1) : null
  return {
    tick,
    first: uniqueEventAt(tick, here.slice(index), there.slice(index)),
    second: uniqueEventAt(tick, there.slice(index), here.slice(index)),
    alike: earlier?.reduce((sum, count) => sum + count, index) ?? null,
  }
}

/** Returns the first event if it is at `tick` and the other run does not have it there too. */
function uniqueEventAt(
  tick: number,
  events: readonly EncodedEvent[],
  others: readonly EncodedEvent[],
): PlainEvent | null {
  const [first] = events
  if (first?.tick !== tick) return null
  return others.some((other) => other.tick === tick && isSameEvent(first, other)) ? null : first
}

/** Binary-searches for the first round whose digests differ. Returns `rounds` if none does. */
function firstDifferentRound(one: Trace, other: Trace, rounds: number): number {
  const isEqual = (round: number): boolean => {
    const tick = round * one.ticksPerRound
    return digestHex(one.digestAt(tick)) === digestHex(other.digestAt(tick))
  }
  if (isEqual(rounds)) return rounds
  let [alike, apart] = [0, rounds]
  while (apart - alike > 1) {
    const middle = Math.floor((alike + apart) / 2)
    if (isEqual(middle)) alike = middle
    else apart = middle
  }
  return alike
}

const counts = perTrace((trace) => createRoundIndex(trace, countEvents))

/** A fingerprint of each round's events. They are short, so all are cached. */
const fingerprints = perTrace((trace) =>
  createRoundIndex(trace, (words) => fingerprintEvents(plainEventsOf(words)), Number.POSITIVE_INFINITY),
)
