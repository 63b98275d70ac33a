/**
 * The trace of one run: its rounds, with keyframes for fast seeking. It stays within a memory budget by
 * evicting the oldest rounds, which can be replayed on demand.
 */
import type { Digest } from '../core/records/digest.ts'
import { EMPTY_DIGEST, foldDigest } from '../core/records/digest.ts'
import { copyFrame, emptyFrame, type Frame, foldFrame } from './frame.ts'
import { createKeyframes } from './keyframes.ts'
import { wordsBefore } from './position.ts'
import { createRoundStore, type RoundSpan, type TraceChunk } from './rounds.ts'

export type { RoundSpan, TraceChunk } from './rounds.ts'

/** Notifications of changes to a trace. They are all that derived data needs to stay valid. */
interface TraceListener {
  /** A round was appended. */
  append?(round: number): void
  /** The rounds from `round` on were discarded. The frame at its start is available. */
  cut?(round: number): void
  /** An evicted round was replayed and is in memory again. */
  restore?(round: number): void
  /** A round is about to be evicted. This is the last chance to read its events. */
  letGo?(round: number): void
}

export interface Trace {
  readonly nodes: number
  readonly ticksPerRound: number
  /** The number of notes that a node keeps per member. */
  readonly notes: number
  /** Returns a new copy of the initial frame. */
  firstFrame(): Frame
  /** The number of settled rounds. */
  readonly rounds: number
  /** The size of the events and keyframes. */
  readonly bytes: number
  /** The message kinds that a script has sent without declaring them. Their indexes follow the declared ones. */
  readonly undeclaredKinds: readonly string[]
  append(chunk: TraceChunk): void
  /** Discards the rounds from `round` on. The rounds just before it must be in memory. */
  cut(round: number): void
  /** Subscribes a listener. Returns a function that unsubscribes it. */
  listen(listener: TraceListener): () => void
  /** Whether a round is settled and in memory. */
  holds(round: number): boolean
  /** A round's events; empty if it is unsettled or evicted. */
  wordsOf(round: number): Uint32Array
  /** The rounds that must be replayed before a span can be read, or null if there are none. */
  missing(span: RoundSpan): RoundSpan | null
  /** The first round from `round` on that is not in memory. */
  heldTo(round: number): number
  /** The earliest round from which all rounds up to `round` can be read. */
  heldFrom(round: number): number
  /**
   * Restores replayed rounds so that `wanted` can be read, and returns whether their digests match. The
   * missing rounds may arrive in several calls.
   */
  restore(chunks: readonly TraceChunk[], wanted: RoundSpan): boolean
  /** Moves a frame to a position, from where it is or from a keyframe, whichever is nearer. */
  seek(frame: Frame, tick: number): void
  /** The digest of all events before a position. */
  digestAt(tick: number): Digest
}

const TRACE_BUDGET_BYTES = 256 * 1024 * 1024

const NO_WORDS = new Uint32Array(0)

export interface TraceOptions {
  readonly nodes: number
  readonly ticksPerRound: number
  /** The number of notes that a node keeps per member. Defaults to 0. */
  readonly notes?: number
  /** The nodes that join later. */
  readonly absent?: Iterable<number>
  readonly budgetBytes?: number
}

export function createTrace(options: TraceOptions): Trace {
  const { nodes, ticksPerRound, notes = 0, absent = [], budgetBytes = TRACE_BUDGET_BYTES } = options
  const firstFrame = (): Frame => emptyFrame(nodes, notes, absent)
  const keyframes = createKeyframes(firstFrame(), budgetBytes / 4)
  const listeners = new Set<TraceListener>()
  const emit = (what: keyof TraceListener, round: number): void => {
    for (const listener of listeners) listener[what]?.(round)
  }
  const rounds = createRoundStore(budgetBytes, (round) => emit('letGo', round))
  let undeclaredKinds: readonly string[] = []
  const tail = firstFrame()
  /** The start of the last round that was rewound into, since one step back is usually followed by more. */
  const near = firstFrame()

  /** Returns the round of the last keyframe at or before `round`. */
  const keyRoundOf = (round: number): number =>
    Math.floor(keyframes.nearest(round * ticksPerRound).tick / ticksPerRound)
  const foldTo = (frame: Frame, tick: number): void => {
    while (frame.tick < tick) {
      const round = Math.floor(frame.tick / ticksPerRound)
      const words = rounds.wordsOf(round)
      if (words === null) throw new Error(`round ${round} has been evicted and not restored`)
      foldFrame(frame, words, Math.min(tick, (round + 1) * ticksPerRound))
    }
  }

  return {
    nodes,
    ticksPerRound,
    notes,
    firstFrame,
    get rounds() {
      return rounds.count
    },
    get bytes() {
      return rounds.bytes + keyframes.bytes
    },
    get undeclaredKinds() {
      return undeclaredKinds
    },
    append(chunk) {
      if (chunk.round !== rounds.count) throw new Error(`round ${chunk.round} follows ${rounds.count} rounds`)
      const kinds = chunk.undeclaredKinds ?? []
      if (kinds.some((name, index) => name !== undeclaredKinds[index])) undeclaredKinds = kinds
      rounds.append(chunk.words, chunk.digest)
      foldTo(tail, rounds.count * ticksPerRound)
      keyframes.offer(tail, rounds.count)
      emit('append', chunk.round)
      keyframes.thin(rounds.evict(keyframes.bytes))
    },
    cut(round) {
      if (round >= rounds.count) return
      rounds.cut(round)
      if (near.tick > round * ticksPerRound) copyFrame(keyframes.nearest(0), near)
      keyframes.cut(round)
      copyFrame(keyframes.nearest(round * ticksPerRound), tail)
      foldTo(tail, round * ticksPerRound)
      emit('cut', round)
    },
    listen(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    holds: (round) => rounds.wordsOf(round) !== null,
    wordsOf: (round) => rounds.wordsOf(round) ?? NO_WORDS,
    missing({ from, to }) {
      return rounds.missing({ from: keyRoundOf(from), to: Math.min(to, rounds.count) })
    },
    heldTo: (round) => rounds.missing({ from: round, to: rounds.count })?.from ?? rounds.count,
    heldFrom(round) {
      const from = keyframes.roundAfter(rounds.heldFrom(round))
      return Math.min(from, round)
    },
    restore(chunks, { from, to }) {
      const { back, same } = rounds.restore(chunks, { from: keyRoundOf(from), to })
      for (const round of back) emit('restore', round)
      return same
    },
    seek(frame, tick) {
      const end = Math.min(tick, rounds.count * ticksPerRound)
      const key = keyframes.nearest(end)
      if (frame.tick > end) {
        const start = Math.floor(end / ticksPerRound) * ticksPerRound
        if (near.tick !== start) {
          copyFrame(key, near)
          foldTo(near, start)
        }
        copyFrame(near, frame)
      } else if (frame.tick < key.tick) copyFrame(key, frame)
      foldTo(frame, end)
    },
    digestAt(tick) {
      const round = Math.min(Math.floor(tick / ticksPerRound), rounds.count)
      const before = round === 0 ? EMPTY_DIGEST : rounds.digestOf(round - 1)
      const words = rounds.wordsOf(round) ?? NO_WORDS
      return foldDigest(before, words, 0, wordsBefore(words, tick))
    },
  }
}
