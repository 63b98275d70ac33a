import { NEVER } from '../../core/clock.ts'
import type { ClaimedIdentity } from '../../core/fault.ts'

/** The coordinator's record of one node. Plain data, mutated in place. */
export interface NodeStatus {
  up: boolean
  /** How many processes the node has started. */
  life: number
  /** The sequence number of its next message. */
  nextSeq: number
  /** Its next timer, and the earliest tick at which it may send, if no message arrives. */
  wakeTick: number
  sendTick: number
  /** When its process quits by itself, or NEVER. */
  quitTick: number
  /** The wrong name or address in its configuration; usually null. */
  guise: ClaimedIdentity | null
  /** When it resumes: NEVER if paused indefinitely, 0 if not paused. */
  frozenUntil: number
  /** When the current pause began. */
  frozenFrom: number
}

/** Creates the records of `count` nodes that have never been up. */
export function initialNodeStatuses(count: number): NodeStatus[] {
  return Array.from({ length: count }, () => ({
    up: false,
    life: 0,
    nextSeq: 0,
    wakeTick: NEVER,
    sendTick: NEVER,
    quitTick: NEVER,
    guise: null,
    frozenUntil: 0,
    frozenFrom: 0,
  }))
}
