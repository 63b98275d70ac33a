/** Formats stamps (a protocol's timestamps, heartbeats or incarnation numbers) and computes their age. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import type { Frame } from '../../sim/trace/frame.ts'

type StampKind = Pick<Declaration, 'stamp'>

/** Whether a stamp is a clock reading, so that its age follows from its value. */
export function isTimestamp({ stamp }: StampKind): boolean {
  return stamp === 'timestamp'
}

/** The word for the protocol's stamps, for use in a sentence. */
export function stampName({ stamp }: StampKind, { stamps }: Messages): string {
  return stamps[stamp].name
}

/** Numbers from this size on are abbreviated, because a corrupted stamp can have fifteen digits. */
const LONGEST_PLAIN = 1e7

/** Formats a stamp as a bare number, for a table. */
export function formatStamp(protocol: StampKind, stamp: number, { format }: Messages): string {
  const number = isTimestamp(protocol) ? stamp / 1000 : stamp
  if (Math.abs(number) >= LONGEST_PLAIN) return format.brief(number)
  return isTimestamp(protocol) ? format.hundredths(number) : String(number)
}

/** Formats a stamp with its kind, for use in a sentence. */
export function describeStamp({ stamp: kind }: StampKind, stamp: number, { stamps }: Messages): string {
  return stamps[kind].of(stamp)
}

/**
 * Whether a stamp's age says anything about the member's health. It does not for incarnation numbers, which
 * change only after a suspicion, for rumours, or for protocols in which a node hears from only some members.
 */
export function hasMeaningfulAge({
  stamp: kind,
  monitorsSubset,
  holds,
}: Pick<Declaration, 'stamp' | 'monitorsSubset' | 'holds'>): boolean {
  return !monitorsSubset && holds.kind === 'member-list' && (kind === 'timestamp' || kind === 'heartbeat')
}

/**
 * Returns a function from a pair index to the age of its stamp at the cursor, in ms on the observer's clock.
 * A timestamp's age follows from its value; other stamps age from when the observer learned them.
 */
export function stampAges(run: Run, frame: Frame = run.frame): (pair: number) => number {
  const { protocol, schedule } = run
  const { nodes, tick, stamps, learnedTicks } = frame
  /** Each observer's current time, computed on demand. */
  const nowMs: number[] = []
  return (pair) => {
    const observer = Math.floor(pair / nodes)
    const clock = isTimestamp(protocol) ? schedule.clockOf(observer) : schedule.monotonicOf(observer)
    nowMs[observer] ??= clock.at(tick)
    const sinceMs = isTimestamp(protocol) ? (stamps[pair] as number) : clock.at(learnedTicks[pair] as number)
    return nowMs[observer] - sinceMs
  }
}
