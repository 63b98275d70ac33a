/** The events of a round as far as they can be told. That a node took its turn is none: what it did then is. */
import { type Digest, digestHex, EMPTY_DIGEST, foldDigest } from '../../core/digest.ts'
import { hearSteps, type StepKind } from '../position.ts'
import { type EventListener, readEvents } from '../reader.ts'

export interface PlainEvent {
  readonly kind: Exclude<StepKind, 'wake'> | 'send' | 'judge' | 'learn' | 'note' | 'touch'
  readonly tick: number
  /** Who did it, or to whom it happened. */
  readonly node: number
  /** To whom it was sent, or about whom it is; where there is nobody else, the node itself. */
  readonly other: number
  /** Of a message the tick at which it is due, and of a judgement what is believed now, as an index into BELIEFS; else 0. */
  readonly detail: number
}

/** An event and the words that say all of it. */
export interface WrittenEvent extends PlainEvent {
  readonly words: Uint32Array
}

interface Placed extends Omit<PlainEvent, 'kind'> {
  readonly kind: PlainEvent['kind'] | 'wake' | 'tick'
  readonly at: number
}

/** The events of a round in their order. */
export function eventsOf(words: Uint32Array): readonly WrittenEvent[] {
  const all: Placed[] = []
  readEvents(
    words,
    hearAll((kind, tick, node, other, detail, at) => all.push({ kind, tick, node, other, detail, at })),
  )
  return all.flatMap(({ kind, at, ...event }, i) =>
    kind === 'wake' || kind === 'tick'
      ? []
      : [{ kind, ...event, words: words.subarray(at, all[i + 1]?.at ?? words.length) }],
  )
}

/** How many there are. */
export function countEvents(words: Uint32Array): number {
  let count = 0
  readEvents(
    words,
    hearAll((kind) => {
      if (kind !== 'wake' && kind !== 'tick') count++
    }),
  )
  return count
}

/** Whether two events are one and the same. */
export function isSameEvent(one: WrittenEvent, other: WrittenEvent): boolean {
  return printOf([one]) === printOf([other])
}

/** A text that tells some events from others. */
export function printOf(events: readonly WrittenEvent[]): string {
  const digest = events.reduce(
    (all: Digest, { tick, node, words }) => foldDigest(foldDigest(all, Uint32Array.of(tick, node)), words),
    EMPTY_DIGEST,
  )
  return digestHex(digest)
}

type Hear = (
  kind: Placed['kind'],
  tick: number,
  node: number,
  other: number,
  detail: number,
  at: number,
) => void

function hearAll(hear: Hear): EventListener {
  const touch = (tick: number, from: number, _seq: number, to: number, at: number): void =>
    hear('touch', tick, from, to, 0, at)
  return {
    ...hearSteps((kind, tick, node, at) => hear(kind, tick, node, node, 0, at)),
    tick(tick, at) {
      hear('tick', tick, -1, -1, 0, at)
      return true
    },
    send: (tick, from, _seq, to, due, _kind, _bytes, _isStream, at) => hear('send', tick, from, to, due, at),
    judge: (tick, observer, subject, _from, to, at) => hear('judge', tick, observer, subject, to, at),
    learn: (tick, observer, subject, _stamp, _from, _seq, at) =>
      hear('learn', tick, observer, subject, 0, at),
    note: (tick, observer, subject, _note, _value, at) => hear('note', tick, observer, subject, 0, at),
    moved: (tick, from, seq, to, _due, at) => touch(tick, from, seq, to, at),
    copied: (tick, from, seq, to, _due, at) => touch(tick, from, seq, to, at),
    garbled: touch,
  }
}
