/** What the others heard of one member over some rounds, and what they noted of it, for curves between two heartbeats. */
import { perKey } from '../derived.ts'
import { readEvents } from '../reader.ts'
import { createRoundIndex } from '../round-index.ts'
import type { RoundSpan, Trace } from '../trace.ts'

/** A span of time over which an observer neither hears of the member nor changes its notes of it. */
export interface SilentSpan {
  readonly fromTick: number
  /** When the observer last heard of the member. */
  readonly heardTick: number
  /** What it notes of it, by the protocol's declaration; undefined where that lies before the rounds that were read. */
  readonly notes: readonly (number | undefined)[]
}

/** What happened beside a note, which is named by its index. */
const HEARD = -1
const ENDED = -2

/** That an observer heard of the member, noted something of it, or ended. */
type Row = readonly [tick: number, observer: number, what: number, value: number]

/** By observer: its silences about the subject, from the first that begins in some rounds up to a position. */
export function silencesOf(
  trace: Trace,
  { from, to }: RoundSpan,
  subject: number,
  untilTick: number,
): ReadonlyMap<number, readonly SilentSpan[]> {
  const found = new Map<number, SilentSpan[]>()
  for (const [tick, observer, what, value] of heard(trace, subject)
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

/** One looks at a member at a time, or goes from one to the other and back. */
const SUBJECTS = 4

/** What each round says about a member. */
const heard = perKey(SUBJECTS, (trace, subject: number) =>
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
