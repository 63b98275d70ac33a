/** Words an age that a wrong clock has changed. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { skewMsAt } from '../simulated/clock-skew.ts'

/** Whether a node's timers ran fast or slow between two ticks; null if they kept the true time. */
export function driftOf(run: Run, node: number, fromTick: number, toTick: number): 'fast' | 'slow' | null {
  const { monotonicOf, timeBase } = run.schedule
  const errorAt = (tick: number): number => monotonicOf(node).at(tick) - clockAt(tick, timeBase)
  const gainedMs = errorAt(toTick) - errorAt(fromTick)
  if (gainedMs === 0) return null
  return gainedMs > 0 ? 'fast' : 'slow'
}

/** A member's timestamp. `writtenTick` is null if the trace does not lead back to its writing. */
export interface Timestamp {
  readonly member: number
  readonly stamp: number
  readonly writtenTick: number | null
}

/**
 * Returns a clause that names the wrong clocks, and subtracts a timestamp from the observer's time. It is null if no
 * clock changes the age.
 */
export function describeSkewedAge(
  run: Run,
  { member, stamp, writtenTick }: Timestamp,
  { observer, tick, tense }: { observer: number; tick: number; tense: 'past' | 'present' },
  { why, format }: Messages,
): string | null {
  const nowMs = run.schedule.clockOf(observer).at(tick)
  const errors = [
    { node: member, aheadMs: writtenTick === null ? 0 : skewMsAt(run, member, writtenTick) },
    { node: observer, aheadMs: skewMsAt(run, observer, tick) },
  ]
  // An age is the difference of two clocks, so equal errors cancel out.
  if (errors.every(({ aheadMs }) => aheadMs === errors[0]?.aheadMs)) return null
  const clocks = errors.filter(({ aheadMs }) => aheadMs !== 0)
  const [later, earlier] = [Math.max(nowMs, stamp), Math.min(nowMs, stamp)]
  const operand = (ms: number): string =>
    ms < 0 ? `(${format.number(ms / 1000)})` : format.number(ms / 1000)
  const subtraction = [operand(later), '−', operand(earlier), '=', format.exactSeconds(later - earlier)]
  return why.skewedAge(clocks, subtraction.join('\u00a0'), stamp > nowMs, tense)
}
