/** Finds the first event at which two runs diverge. */
import { type Digest, digestHex, EMPTY_DIGEST, foldDigest } from '../../core/records/digest.ts'
import { createRoundIndex, perTrace } from '../derived.ts'
import { type StepKind, stepListener } from '../position.ts'
import { type EventListener, readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

export interface TraceDivergence {
  readonly tick: number
  /**
   * The event that only the first run has there, and the one that only the second has; null if there is none.
   */
  readonly first: PlainEvent | null
  readonly second: PlainEvent | null
}

/** Returns the first divergence, or null if the runs are equal before `position`. */
export function findTraceDivergence(one: Trace, other: Trace, position: number): TraceDivergence | null {
  const { ticksPerRound } = one
  // With different round lengths, ticks are not comparable.
  if (other.ticksPerRound !== ticksPerRound) return { tick: 0, first: null, second: null }
  const rounds = Math.min(Math.ceil(position / ticksPerRound), one.rounds, other.rounds)
  let round = firstDifferentRound(one, other, rounds)
  // Only the digest of an evicted round is known.
  if (round < rounds && !(one.holds(round) && other.holds(round)))
    return { tick: round * ticksPerRound, first: null, second: null }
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
  return {
    tick,
    first: uniqueEventAt(tick, here.slice(index), there.slice(index)),
    second: uniqueEventAt(tick, there.slice(index), here.slice(index)),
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

/** A fingerprint of each round's events. They are short, so all are cached. */
const fingerprints = perTrace((trace) =>
  createRoundIndex(trace, (words) => fingerprintEvents(plainEventsOf(words)), Number.POSITIVE_INFINITY),
)

export interface PlainEvent {
  readonly kind: Exclude<StepKind, 'wake'> | 'send' | 'judge' | 'learn' | 'note' | 'touch'
  readonly tick: number
  /** The actor, or the node that it happened to. */
  readonly node: number
  /** The receiver or subject; the node itself if there is none. */
  readonly other: number
  /** A message's due tick, or the new belief as an index into BELIEFS; otherwise 0. */
  readonly detail: number
}

/** An event with its encoded words. */
interface EncodedEvent extends PlainEvent {
  readonly words: Uint32Array
}

interface LocatedEvent extends Omit<PlainEvent, 'kind'> {
  readonly kind: PlainEvent['kind'] | 'wake' | 'tick'
  readonly at: number
}

/** Returns a round's events in order. */
function plainEventsOf(words: Uint32Array): readonly EncodedEvent[] {
  const all: LocatedEvent[] = []
  readEvents(
    words,
    listenToAll((kind, tick, node, other, detail, at) => all.push({ kind, tick, node, other, detail, at })),
  )
  return all.flatMap(({ kind, at, ...event }, i) =>
    kind === 'wake' || kind === 'tick'
      ? []
      : [{ kind, ...event, words: words.subarray(at, all[i + 1]?.at ?? words.length) }],
  )
}

function isSameEvent(one: EncodedEvent, other: EncodedEvent): boolean {
  return fingerprintEvents([one]) === fingerprintEvents([other])
}

/** Returns a hash of the events. */
function fingerprintEvents(events: readonly EncodedEvent[]): string {
  const digest = events.reduce(
    (all: Digest, { tick, node, words }) => foldDigest(foldDigest(all, Uint32Array.of(tick, node)), words),
    EMPTY_DIGEST,
  )
  return digestHex(digest)
}

type EventCallback = (
  kind: LocatedEvent['kind'],
  tick: number,
  node: number,
  other: number,
  detail: number,
  at: number,
) => void

function listenToAll(emit: EventCallback): EventListener {
  const touch = (tick: number, from: number, _seq: number, to: number, at: number): void =>
    emit('touch', tick, from, to, 0, at)
  return {
    ...stepListener((kind, tick, node, at) => emit(kind, tick, node, node, 0, at)),
    tick(tick, at) {
      emit('tick', tick, -1, -1, 0, at)
      return true
    },
    send: (tick, from, _seq, to, due, _kind, _bytes, _isStream, at) => emit('send', tick, from, to, due, at),
    judge: (tick, observer, subject, _from, to, at) => emit('judge', tick, observer, subject, to, at),
    learn: (tick, observer, subject, _stamp, _from, _seq, at) =>
      emit('learn', tick, observer, subject, 0, at),
    note: (tick, observer, subject, _note, _value, at) => emit('note', tick, observer, subject, 0, at),
    cell: (tick, node, _cell, _value, at) => emit('learn', tick, node, node, 0, at),
    moved: (tick, from, seq, to, _due, at) => touch(tick, from, seq, to, at),
    copied: (tick, from, seq, to, _due, at) => touch(tick, from, seq, to, at),
    garbled: touch,
  }
}
