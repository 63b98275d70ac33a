/** Looks back from a place in the trace: at how a node learned what it knows, and at how it sent a message. */
import { originalSeq } from '../message-name.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import type { WordPlace } from '../word-place.ts'
import { nodeStepsOf, type StepSpan } from './node-steps.ts'

/** How a node got the stamp that it has. */
export interface Learned {
  readonly tick: number
  readonly place: WordPlace
  /** `from` and `seq` name the message that brought it; −1 when the node learned it by itself. */
  readonly from: number
  readonly seq: number
}

/** How a message was sent. */
export interface Sending {
  readonly tick: number
  readonly place: WordPlace
  /** An index into the protocol's kinds of messages. */
  readonly kind: number
}

/** What could be found may stand in a round that was let go. */
export const LET_GO = 'let-go'

/**
 * How the observer came by this stamp of the subject, if it did so before the place and in the life that it lives
 * there; null when it did not.
 */
export function findLearned(
  trace: Trace,
  observer: number,
  subject: number,
  stamp: number,
  before: WordPlace,
): Learned | null | typeof LET_GO {
  const learned: Learned[] = []
  return lookBack(trace, observer, before, ({ round, words, step }) => {
    readEvents(
      words,
      {
        about: subject,
        learn(tick, _observer, _subject, value, from, seq, at) {
          if (value === stamp) learned.push({ tick, place: { round, at }, from, seq })
        },
      },
      step,
    )
    return learned.at(-1) ?? (step.isBound ? null : undefined)
  })
}

/** How a node sent the message that bears this number, or of which it is a copy, if it did so before the place. */
export function findSent(
  trace: Trace,
  from: number,
  seq: number,
  before: WordPlace,
): Sending | null | typeof LET_GO {
  const original = originalSeq(seq)
  const sent: Sending[] = []
  let earlier = false
  return lookBack(trace, from, before, ({ round, words, step }) => {
    readEvents(
      words,
      {
        send(tick, _from, other, _to, _dueTick, kind, _bytes, _isStream, at) {
          if (originalSeq(other) === original) sent.push({ tick, place: { round, at }, kind })
          else if (originalSeq(other) < original) earlier = true
        },
      },
      step,
    )
    // A node counts its messages over all its lives, so an earlier one says that this was never sent.
    return sent[0] ?? (earlier ? null : undefined)
  })
}

/** One step of a node, with what its round says. */
interface Past {
  readonly round: number
  readonly words: Uint32Array
  readonly step: StepSpan
}

/** Goes back from a place, step by step of a node, until something was found, or nothing can be any more. */
function lookBack<Found>(
  trace: Trace,
  node: number,
  before: WordPlace,
  find: (past: Past) => Found | null | undefined,
): Found | null | typeof LET_GO {
  for (let round = before.round; round >= 0; round--) {
    if (round < trace.rounds && !trace.holds(round)) return LET_GO
    const words = trace.wordsOf(round)
    const limit = round === before.round ? before.at : words.length
    const steps = nodeStepsOf(trace, round, node)
    for (let i = steps.length - 1; i >= 0; i--) {
      const step = steps[i] as StepSpan
      if (step.start >= limit) continue
      const found = find({ round, words, step: step.end > limit ? { ...step, end: limit } : step })
      if (found !== undefined) return found
    }
  }
  return null
}
