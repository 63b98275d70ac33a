/** What becomes of a message: whether it brings its receiver anything new. */
import { perTrace } from '../derived.ts'
import { messageKey } from '../message-name.ts'
import { readEvents } from '../reader.ts'
import { createRoundIndex } from '../round-index.ts'
import type { Trace } from '../trace.ts'
import type { Flight } from './flight.ts'

/** It teaches its receiver something, or nothing, or does not arrive; unknown while the trace does not say. */
export type MessageOutcome = 'news' | 'old' | 'lost' | 'unknown'

/** A message that is read later than it was due, say by a node that was frozen, is looked for so many rounds on. */
const LATE_ROUNDS = 8

/** What becomes of a message, as far as the trace is settled. */
export function outcomeOf(
  trace: Trace,
  { from, seq, dueTick, moves }: Pick<Flight, 'from' | 'seq' | 'dueTick' | 'moves'>,
): MessageOutcome {
  const key = messageKey(trace.nodes, from, seq)
  const due = Math.floor((moves.at(-1)?.dueTick ?? dueTick) / trace.ticksPerRound)
  const last = Math.min(trace.rounds - 1, due + LATE_ROUNDS)
  const index = outcomes(trace)
  for (let round = due; round <= last; round++) {
    const outcome = index.of(round).get(key)
    if (outcome !== undefined) return outcome
  }
  return 'unknown'
}

/** By `messageKey`: what became of the messages that ended in a round. */
const outcomes = perTrace((trace) =>
  createRoundIndex<ReadonlyMap<number, MessageOutcome>>(trace, (words) => readOutcomes(words, trace.nodes)),
)

function readOutcomes(words: Uint32Array, nodes: number): ReadonlyMap<number, MessageOutcome> {
  const found = new Map<number, MessageOutcome>()
  readEvents(words, {
    drop: (_tick, from, seq) => found.set(messageKey(nodes, from, seq), 'lost'),
    deliver(_tick, from, seq) {
      const key = messageKey(nodes, from, seq)
      // What comes a second time has nothing new to say, and takes nothing back.
      if (found.get(key) !== 'news') found.set(key, 'old')
    },
    learn(_tick, _observer, _subject, _stamp, from, seq) {
      if (from >= 0) found.set(messageKey(nodes, from, seq), 'news')
    },
  })
  return found
}
