/** Finds the intervals between a member's heartbeats at each observer, for plotting curves such as phi. */
import { createRoundIndex, perKey } from '../derived.ts'
import { readEvents } from '../reader.ts'
import type { RoundSpan, Trace } from '../trace.ts'

/**
 * An interval in which an observer neither receives a heartbeat from the member nor changes its notes on it.
 */
export interface SilentSpan {
  readonly fromTick: number
  /** The last heartbeat's arrival. */
  readonly heardTick: number
  /** The observer's notes, as the protocol declares them; undefined if set before the rounds read. */
  readonly notes: readonly (number | undefined)[]
}

/** Row types other than a note's index. */
const HEARD = -1
const ENDED = -2

/** An observer received a heartbeat, changed a note or went down. */
type Row = readonly [tick: number, observer: number, what: number, value: number]

/** By observer: the silent intervals about `subject` that start in the given rounds, before `untilTick`. */
export function silencesOf(
  trace: Trace,
  { from, to }: RoundSpan,
  subject: number,
  untilTick: number,
): ReadonlyMap<number, readonly SilentSpan[]> {
  const found = new Map<number, SilentSpan[]>()
  for (const [tick, observer, what, value] of rowIndex(trace, subject)
    .between(from, to - 1)
    .flat()) {
    if (tick >= untilTick) break
    if (what === ENDED) found.delete(observer)
    else add(found, observer, tick, what, value)
  }
  return found
}

function add(
  found: Map<number, SilentSpan[]>,
  observer: number,
  tick: number,
  what: number,
  value: number,
): void {
  const silences = found.get(observer) ?? []
  const last = silences.at(-1)
  if (what === HEARD) silences.push({ fromTick: tick, heardTick: tick, notes: last?.notes ?? [] })
  else if (last !== undefined) {
    const notes = [...last.notes]
    notes[what] = value
    if (last.fromTick === tick) silences.pop()
    silences.push({ fromTick: tick, heardTick: last.heardTick, notes })
  }
  found.set(observer, silences)
}

/** Users view one member at a time, or switch between a few. */
const MAX_SUBJECTS = 4

/** Each round's rows about a member. */
const rowIndex = perKey(MAX_SUBJECTS, (trace, subject: number) =>
  createRoundIndex(trace, (words) => readRows(words, subject)),
)

function readRows(words: Uint32Array, subject: number): readonly Row[] {
  const rows: Row[] = []
  readEvents(words, {
    about: subject,
    down: (tick, node) => rows.push([tick, node, ENDED, 0]),
    learn: (tick, observer) => rows.push([tick, observer, HEARD, 0]),
    note: (tick, observer, _subject, note, value) => rows.push([tick, observer, note, value]),
  })
  return rows
}
