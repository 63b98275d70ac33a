/** Where two runs part that were alike at first, because one of them was changed. */
import { digestHex } from '../../core/digest.ts'
import { perTrace } from '../derived.ts'
import { createRoundIndex } from '../round-index.ts'
import type { Trace } from '../trace.ts'
import {
  countEvents,
  eventsOf,
  isSameEvent,
  type PlainEvent,
  printOf,
  type WrittenEvent,
} from './plain-events.ts'

export interface Parting {
  readonly tick: number
  /** What happens there in the one run and not in the other, and the other way round; null where nothing does. */
  readonly first: PlainEvent | null
  readonly second: PlainEvent | null
  /** How many events both have in common before; null where they are not at hand any more. */
  readonly alike: number | null
}

/** The first event that the runs do not have in common; null while all before a position are alike. */
export function partingOf(one: Trace, other: Trace, position: number): Parting | null {
  const { ticksPerRound } = one
  // With rounds of other lengths nothing is at the same tick.
  if (other.ticksPerRound !== ticksPerRound) return { tick: 0, first: null, second: null, alike: 0 }
  const rounds = Math.min(Math.ceil(position / ticksPerRound), one.rounds, other.rounds)
  let round = unlikeRound(one, other, rounds)
  // Of a round that was let go only its digest is known.
  if (round < rounds && !(one.holds(round) && other.holds(round)))
    return { tick: round * ticksPerRound, first: null, second: null, alike: null }
  // What is not the same may be no event, but that a node took its turn and did nothing.
  while (round < rounds && prints(one).of(round) === prints(other).of(round)) round++
  return round < rounds ? partingIn(one, other, round, position) : null
}

/** Where two runs part in a round whose events are not alike. */
function partingIn(one: Trace, other: Trace, round: number, position: number): Parting | null {
  const [here, there] = [eventsOf(one.wordsOf(round)), eventsOf(other.wordsOf(round))]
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
    first: ownAt(tick, here.slice(index), there.slice(index)),
    second: ownAt(tick, there.slice(index), here.slice(index)),
    alike: earlier?.reduce((sum, count) => sum + count, index) ?? null,
  }
}

/** The event that comes first, unless it comes later, or others have it at the same tick as well. */
function ownAt(
  tick: number,
  events: readonly WrittenEvent[],
  others: readonly WrittenEvent[],
): PlainEvent | null {
  const [first] = events
  if (first?.tick !== tick) return null
  return others.some((other) => other.tick === tick && isSameEvent(first, other)) ? null : first
}

/** The first of so many rounds in which the traces are not the same; when there is none, how many there are. */
function unlikeRound(one: Trace, other: Trace, rounds: number): number {
  const isAlike = (round: number): boolean => {
    const tick = round * one.ticksPerRound
    return digestHex(one.digestAt(tick)) === digestHex(other.digestAt(tick))
  }
  if (isAlike(rounds)) return rounds
  let [alike, apart] = [0, rounds]
  while (apart - alike > 1) {
    const middle = Math.floor((alike + apart) / 2)
    if (isAlike(middle)) alike = middle
    else apart = middle
  }
  return alike
}

const counts = perTrace((trace) => createRoundIndex(trace, countEvents))

/** What tells the events of a round from those of another. All are kept, for each is one short text. */
const prints = perTrace((trace) =>
  createRoundIndex(trace, (words) => printOf(eventsOf(words)), Number.POSITIVE_INFINITY),
)
