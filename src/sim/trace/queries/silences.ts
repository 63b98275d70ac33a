/** Finds the intervals between a member's heartbeats at each observer, for plotting an entry's age or φ. */
import { ABSENT, REMOVED } from '../../core/members/belief.ts'
import { createFrameReader, createRoundIndex, perKey } from '../derived.ts'
import type { Frame } from '../frame.ts'
import { wordsBefore } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

/** What an observer holds about a member. */
export interface HeldEntry {
  readonly stamp: number
  /** When the stamp arrived. */
  readonly heardTick: number
  /** The observer's notes, as the protocol declares them. */
  readonly notes: readonly number[]
}

/** An interval in which a running observer's entry does not change. */
export interface SilentSpan extends HeldEntry {
  readonly fromTick: number
  readonly untilTick: number
}

/** Returns the entry at a pair index of a frame. */
export function entryIn(frame: Frame, pair: number): HeldEntry {
  return {
    stamp: frame.stamps[pair] as number,
    heardTick: frame.learnedTicks[pair] as number,
    notes: frame.notes.map((values) => values[pair] as number),
  }
}

interface ObserverState extends HeldEntry {
  readonly isPaused: boolean
}

interface Change {
  readonly tick: number
  /** The index of the event's first word in its round. */
  readonly at: number
  readonly observer: number
  apply(before: ObserverState): Partial<ObserverState>
}

const firstFrameAt = createFrameReader()

/**
 * By observer: the silent intervals about `subject` from the start of a round to a position. Those rounds must be
 * in memory. There is a gap wherever the observer is not running or does not list the subject.
 */
export function silencesOf(trace: Trace, subject: number, fromRound: number, until: number): SilentSpan[][] {
  const first = firstFrameAt(trace, fromRound * trace.ticksPerRound)
  const open = Array.from(first.frozen, (frozen, observer) => ({
    ...entryIn(first, observer * first.nodes + subject),
    isPaused: frozen === 1,
    fromTick: first.tick,
  }))
  const found: SilentSpan[][] = open.map(() => [])
  const close = (observer: number, untilTick: number): void => {
    const { isPaused, ...span } = open[observer] as (typeof open)[number]
    if (!isPaused && span.stamp !== ABSENT) found[observer]?.push({ ...span, untilTick })
  }
  for (const { tick, observer, apply } of changesBetween(trace, subject, fromRound, until)) {
    const before = open[observer] as (typeof open)[number]
    if (before.fromTick < tick) close(observer, tick)
    open[observer] = { ...before, ...apply(before), fromTick: tick }
  }
  for (const observer of open.keys()) close(observer, Math.floor(until))
  return found
}

function changesBetween(trace: Trace, subject: number, fromRound: number, until: number): Change[] {
  const index = changeIndex(trace, subject)
  const lastRound = Math.floor(until / trace.ticksPerRound)
  const end = wordsBefore(trace.wordsOf(lastRound), until)
  return [...index.between(fromRound, lastRound - 1), index.of(lastRound).filter(({ at }) => at < end)].flat()
}

/** Users view one member at a time, or switch between a few. */
const MAX_SUBJECTS = 4

const changeIndex = perKey(MAX_SUBJECTS, (trace, subject: number) =>
  createRoundIndex(trace, (words) => readChanges(words, subject)),
)

function readChanges(words: Uint32Array, subject: number): readonly Change[] {
  const changes: Change[] = []
  const add = (tick: number, observer: number, at: number, apply: Change['apply']): void => {
    changes.push({ tick, at, observer, apply })
  }
  readEvents(words, {
    about: subject,
    down: (tick, node, _reason, at) =>
      add(tick, node, at, ({ notes }) => ({ stamp: ABSENT, isPaused: false, notes: notes.map(() => 0) })),
    froze: (tick, node, at) => add(tick, node, at, () => ({ isPaused: true })),
    resumed: (tick, node, at) => add(tick, node, at, () => ({ isPaused: false })),
    learn: (tick, observer, _subject, stamp, _from, _seq, at) =>
      add(tick, observer, at, () => ({ stamp, heardTick: tick })),
    judge(tick, observer, _subject, _from, to, at) {
      if (to === REMOVED) add(tick, observer, at, () => ({ stamp: ABSENT }))
    },
    note: (tick, observer, _subject, note, value, at) =>
      add(tick, observer, at, ({ notes }) => ({ notes: notes.with(note, value) })),
  })
  return changes
}
