/** Searches backwards in the trace for the event in which a node learned a stamp or sent a message. */

import { createRoundIndex, perTrace } from '../derived.ts'
import type { EventOffset } from '../event-offset.ts'
import { type StepKind, stepListener } from '../position.ts'
import { originalSeq, readEvents, type WordSpan } from '../reader.ts'
import type { Trace } from '../trace.ts'

/** How a node got a stamp. */
export interface Learned {
  readonly tick: number
  readonly offset: EventOffset
  /** `from` and `seq` identify the message that carried it; −1 if there was none. */
  readonly from: number
  readonly seq: number
}

/** How a message was sent. */
export interface Sending {
  readonly tick: number
  readonly offset: EventOffset
  /** An index into the protocol's kinds of messages. */
  readonly kind: number
}

/** The search reached an evicted round. */
export const EVICTED = 'let-go'

/**
 * Finds how the observer learned this stamp of the subject before an offset, in its current life. Returns
 * null if it did not.
 */
export function findLearned(
  trace: Trace,
  observer: number,
  subject: number,
  stamp: number,
  before: EventOffset,
): Learned | null | typeof EVICTED {
  const learned: Learned[] = []
  return lookBack(trace, observer, before, ({ round, words, step }) => {
    readEvents(
      words,
      {
        about: subject,
        learn(tick, _observer, _subject, value, from, seq, at) {
          if (value === stamp) learned.push({ tick, offset: { round, at }, from, seq })
        },
      },
      step,
    )
    return learned.at(-1) ?? (step.isBound ? null : undefined)
  })
}

/** Finds the sending of a message, or of its original, before an offset. */
export function findSent(
  trace: Trace,
  from: number,
  seq: number,
  before: EventOffset,
): Sending | null | typeof EVICTED {
  const original = originalSeq(seq)
  const sent: Sending[] = []
  let earlier = false
  return lookBack(trace, from, before, ({ round, words, step }) => {
    readEvents(
      words,
      {
        send(tick, _from, other, _to, _dueTick, kind, _bytes, _isStream, at) {
          if (originalSeq(other) === original) sent.push({ tick, offset: { round, at }, kind })
          else if (originalSeq(other) < original) earlier = true
        },
      },
      step,
    )
    // Sequence numbers continue across restarts, so reaching a lower one means that this one was never sent.
    return sent[0] ?? (earlier ? null : undefined)
  })
}

/** One step of a node, with its round's words. */
interface Past {
  readonly round: number
  readonly words: Uint32Array
  readonly step: StepSpan
}

/** Visits a node's steps backwards from an offset until `find` returns something other than undefined. */
function lookBack<Found>(
  trace: Trace,
  node: number,
  before: EventOffset,
  find: (past: Past) => Found | null | undefined,
): Found | null | typeof EVICTED {
  for (let round = before.round; round >= 0; round--) {
    if (round < trace.rounds && !trace.holds(round)) return EVICTED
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

/** The words of one step of a node. */
interface StepSpan extends WordSpan {
  /** Whether the step starts or ends a process. */
  readonly isBound: boolean
}

/** Returns a node's steps in a round; none if the round is not in memory. */
export function nodeStepsOf(trace: Trace, round: number, node: number): readonly StepSpan[] {
  return stepIndex(trace).of(round)[node] ?? []
}

const stepIndex = perTrace((trace) => createRoundIndex(trace, (words) => readSteps(words, trace.nodes)))

interface OpenStep extends StepSpan {
  end: number
}

function readSteps(words: Uint32Array, nodes: number): readonly (readonly StepSpan[])[] {
  const byNode: OpenStep[][] = Array.from({ length: nodes }, () => [])
  let last: OpenStep | null = null
  const begin = (kind: StepKind, tick: number, node: number, start: number): void => {
    if (last !== null) last.end = start
    last = { start, end: words.length, tick, isBound: kind === 'up' || kind === 'down' }
    // Drops and pauses are not the node's own actions.
    if (kind !== 'drop' && kind !== 'pause') byNode[node]?.push(last)
  }
  readEvents(words, stepListener(begin))
  return byNode
}
