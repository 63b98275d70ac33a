/** Hand-written traces, for cases that the engines do not produce or that need only a few events. */
import { EMPTY_DIGEST } from '../../src/sim/core/records/digest.ts'
import {
  COPIED,
  createEventWriter,
  DELIVER,
  DOWN,
  DROP,
  FROZE,
  GARBLED,
  headWord,
  JUDGE,
  LEARN,
  MOVED,
  NOTE,
  PAUSE,
  RESUMED,
  SEND,
  TICK,
  TOUCH,
  UP,
  WAKE,
} from '../../src/sim/core/records/event.ts'
import { createTrace, type Trace } from '../../src/sim/trace/trace.ts'
import { highWord, lowWord } from './words.ts'

/** The size of every message in these traces. */
export const WRITTEN_BYTES = 8

/** Writes events in order. What a node learns, judges, notes and sends belongs to its preceding act. */
export interface Pen {
  tick(tick: number): Pen
  up(node: number): Pen
  down(node: number, reason?: number): Pen
  wake(node: number): Pen
  froze(node: number): Pen
  resumed(node: number): Pen
  deliver(from: number, seq: number, to: number): Pen
  drop(from: number, seq: number, to: number, reason?: number): Pen
  moved(from: number, seq: number, to: number, dueTick: number): Pen
  copied(from: number, seq: number, to: number, dueTick: number): Pen
  garbled(from: number, seq: number, to: number): Pen
  learn(subject: number, stamp: number): Pen
  judge(subject: number, from: number, to: number): Pen
  note(subject: number, note: number, value: number): Pen
  send(to: number, seq: number, dueTick: number, kind?: number): Pen
}

/** Returns the uint32 words of one round. */
export function wordsBy(write: (pen: Pen) => unknown): Uint32Array<ArrayBuffer> {
  const writer = createEventWriter()
  const touch = (what: number, from: number, seq: number, to: number, dueTick: number): void =>
    writer.write4(headWord(TOUCH, to, what), from, seq, dueTick)
  const events: { readonly [Event in keyof Pen]: (...values: Parameters<Pen[Event]>) => void } = {
    tick: (tick) => writer.write2(headWord(TICK, 0, 0), tick),
    up: (node) => writer.write1(headWord(UP, node, 0)),
    down: (node, reason = 0) => writer.write1(headWord(DOWN, node, reason)),
    wake: (node) => writer.write1(headWord(WAKE, node, 0)),
    froze: (node) => writer.write1(headWord(PAUSE, node, FROZE)),
    resumed: (node) => writer.write1(headWord(PAUSE, node, RESUMED)),
    deliver: (from, seq, to) => writer.write3(headWord(DELIVER, to, 0), from, seq),
    drop: (from, seq, to, reason = 0) => writer.write3(headWord(DROP, to, reason), from, seq),
    moved: (from, seq, to, dueTick) => touch(MOVED, from, seq, to, dueTick),
    copied: (from, seq, to, dueTick) => touch(COPIED, from, seq, to, dueTick),
    garbled: (from, seq, to) => touch(GARBLED, from, seq, to, 0),
    learn: (subject, stamp) => writer.write3(headWord(LEARN, subject, 0), lowWord(stamp), highWord(stamp)),
    judge: (subject, from, to) => writer.write1(headWord(JUDGE, subject, from + 16 * to)),
    note: (subject, note, value) => writer.write2(headWord(NOTE, subject, note), value),
    send: (to, seq, dueTick, kind = 0) =>
      writer.write4(headWord(SEND, to, kind), seq, dueTick, WRITTEN_BYTES),
  }
  const chained = Object.entries(events).map(([event, note]) => [
    event,
    (...values: never[]) => {
      ;(note as (...values: never[]) => void)(...values)
      return pen
    },
  ])
  const pen: Pen = Object.fromEntries(chained)
  write(pen)
  return writer.take()
}

/** Builds a trace with three nodes and ten ticks per round. Each function writes one round. */
export function traceBy(...rounds: readonly ((pen: Pen) => unknown)[]): Trace {
  const trace = createTrace({ nodes: 3, ticksPerRound: 10 })
  for (const write of rounds)
    trace.append({ round: trace.rounds, words: wordsBy(write), digest: EMPTY_DIGEST })
  return trace
}
