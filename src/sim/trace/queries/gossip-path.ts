/** Traces the chain of messages that carried a stamp from a member to an observer. */
import { ABSENT } from '../../core/members/belief.ts'
import { frameAt } from '../derived.ts'
import { type EventOffset, eventOffsetAt } from '../event-offset.ts'
import type { Frame } from '../frame.ts'
import type { Trace } from '../trace.ts'
import { EVICTED, findLearned, findSent } from './look-back.ts'

/** One message that carried the stamp. */
export interface Hop {
  readonly from: number
  readonly to: number
  readonly seq: number
  /** An index into the protocol's message kinds; −1 if the sending round was evicted. */
  readonly kind: number
  /** −1 if the sending round was evicted. */
  readonly sentTick: number
  /** When it was read, which is after its due tick if the receiver was paused or slow. */
  readonly deliveredTick: number
}

/** How a stamp reached an observer. */
export interface Path {
  readonly stamp: number
  /** In sending order; empty if the observer created the stamp. */
  readonly hops: readonly Hop[]
  /** The first hop's sender. In a complete chain, the member itself. */
  readonly origin: number
  /** When the origin got the stamp; −1 if unknown. */
  readonly originTick: number
  /**
   * Whether the chain is complete, stops at an evicted round, or stops at a message with a stamp that its
   * sender did not have.
   */
  readonly end: 'whole' | 'let-go' | 'unexplained'
}

/** Returns the path of the observer's stamp of the subject at a position; null if it has none. */
export function pathTo(trace: Trace, observer: number, subject: number, tick: number): Path | null {
  const round = Math.floor(tick / trace.ticksPerRound)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  return pathIn(trace, frameAt(trace, tick), observer, subject)
}

/** Like `pathTo`, for a frame that is already loaded. */
export function pathIn(trace: Trace, frame: Frame, observer: number, subject: number): Path | null {
  const at = observer * frame.nodes + subject
  const stamp = frame.stamps[at] as number
  if (stamp === ABSENT) return null
  const now = eventOffsetAt(trace, frame.tick)
  const round = Math.floor((frame.learnedTicks[at] as number) / trace.ticksPerRound)
  return pathBefore(trace, observer, subject, stamp, round === now.round ? now : { round, at: Infinity })
}

/** Returns the path of a stamp that the observer learned before an offset, in its current life. */
function pathBefore(
  trace: Trace,
  observer: number,
  subject: number,
  stamp: number,
  before: EventOffset,
): Path {
  const hops: Hop[] = []
  let node = observer
  let offset = before
  const result = (end: Path['end'], originTick: number): Path => {
    return { stamp, hops: hops.reverse(), origin: node, originTick, end }
  }
  for (;;) {
    const learned = findLearned(trace, node, subject, stamp, offset)
    if (learned === EVICTED) return result('let-go', -1)
    if (learned === null) return result('unexplained', -1)
    // A member may create a new stamp in response to a message, and is still its origin.
    const { from, seq, tick } = learned
    if (node === subject || from < 0) return result('whole', tick)
    const sent = findSent(trace, from, seq, learned.offset)
    const hop = { from, to: node, seq, deliveredTick: tick }
    node = from
    if (sent === EVICTED || sent === null) {
      hops.push({ ...hop, kind: -1, sentTick: -1 })
      return result(sent ?? 'unexplained', -1)
    }
    hops.push({ ...hop, kind: sent.kind, sentTick: sent.tick })
    offset = sent.offset
  }
}
