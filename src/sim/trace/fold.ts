/**
 * A fold reduces a trace's rounds, in order, to a state, and keeps that state valid as rounds are appended,
 * cut, evicted or replayed. Modelled on the subscribers of rerun's chunk store and tldraw's store queries:
 * the store reports what changed, and the derived index advances, rewinds or restarts.
 */
import type { Derived } from './derived.ts'
import type { Trace } from './trace.ts'

/** A fold's initial state. */
export interface FoldStart<State> {
  /** The first round to read into it. */
  readonly round: number
  readonly state: State
  /** Whether earlier rounds could add information. If so, the fold restarts when they are replayed. */
  readonly late: boolean
}

export interface FoldRules<State> {
  /**
   * Creates a state at any round from `first` to `last`, all of whose frames are available. Returns null if
   * the fold cannot start that late.
   */
  start(first: number, last: number): FoldStart<State> | null
  /** Folds a round's events into the state. */
  round(state: State, words: Uint32Array, round: number): void
  /** Undoes the rounds from `round` on. The frame at that round's start is available. */
  rewind(state: State, round: number): void
}

export interface Fold<State> extends Derived {
  /**
   * Returns the state with at least the settled rounds before `round` read, or null if they are not in
   * memory.
   */
  upTo(round: number): State | null
}

/**
 * A round is read while this many earlier ones are still in memory, since its messages may have been sent
 * that long before.
 */
const MARGIN_ROUNDS = 64

/** Creates a fold. It starts at the earliest round that is in memory when it is first queried. */
export function createFold<State>(trace: Trace, rules: FoldRules<State>): Fold<State> {
  let current: FoldStart<State> | null = null
  /** The next round to read. */
  let read = 0
  /** Whether rounds before the start have been replayed since. */
  let hasEarlierRounds = false

  const readTo = ({ state }: FoldStart<State>, until: number): void => {
    for (; read < until && trace.holds(read); read++) rules.round(state, trace.wordsOf(read), read)
  }
  const close = trace.listen({
    append(round) {
      if (current !== null && read === round) readTo(current, round + 1)
    },
    letGo(round) {
      // Catch up before these rounds, or the earlier ones that explain them, are evicted.
      if (current !== null && read >= round) readTo(current, round + 1 + MARGIN_ROUNDS)
    },
    restore(round) {
      if (current?.late && round < current.round) hasEarlierRounds = true
    },
    cut(round) {
      if (current === null || round >= read) return
      if (round < current.round) current = null
      else rules.rewind(current.state, round)
      read = round
    },
  })

  const canAnswer = (until: number): boolean => {
    if (current === null || until < current.round) return false
    if (hasEarlierRounds && trace.heldFrom(until) < current.round) return false
    return read >= until || trace.heldTo(read) >= until
  }
  const begin = (until: number): FoldStart<State> | null => {
    const first = trace.heldFrom(until)
    const next = trace.missing({ from: first, to: until }) === null ? rules.start(first, until) : null
    if (next === null) return null
    current = next
    read = next.round
    hasEarlierRounds = false
    return current
  }

  return {
    upTo(round) {
      const until = Math.min(round, trace.rounds)
      const now = canAnswer(until) ? current : begin(until)
      if (now === null) return null
      readTo(now, until)
      return now.state
    },
    close,
  }
}
