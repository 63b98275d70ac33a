import { type Digest, digestHex, EMPTY_DIGEST, foldDigest } from '../../core/digest.ts'
import { type StepKind, stepListener } from '../position.ts'
import { type EventListener, readEvents } from '../reader.ts'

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
export interface EncodedEvent extends PlainEvent {
  readonly words: Uint32Array
}

interface LocatedEvent extends Omit<PlainEvent, 'kind'> {
  readonly kind: PlainEvent['kind'] | 'wake' | 'tick'
  readonly at: number
}

/** Returns a round's events in order. */
export function plainEventsOf(words: Uint32Array): readonly EncodedEvent[] {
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

/** Counts a round's events without building them. */
export function countEvents(words: Uint32Array): number {
  let count = 0
  readEvents(
    words,
    listenToAll((kind) => {
      if (kind !== 'wake' && kind !== 'tick') count++
    }),
  )
  return count
}

export function isSameEvent(one: EncodedEvent, other: EncodedEvent): boolean {
  return fingerprintEvents([one]) === fingerprintEvents([other])
}

/** Returns a hash of the events. */
export function fingerprintEvents(events: readonly EncodedEvent[]): string {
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
    moved: (tick, from, seq, to, _due, at) => touch(tick, from, seq, to, at),
    copied: (tick, from, seq, to, _due, at) => touch(tick, from, seq, to, at),
    garbled: touch,
  }
}
