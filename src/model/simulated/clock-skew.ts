/** The errors of the nodes' wall clocks. */
import type { Run } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { entriesAt } from '../../sim/trace/queries/entry-history.ts'
import { truthDuring } from '../../sim/trace/queries/outages.ts'

/** How far a node's wall clock is ahead of the true time; negative if it is behind. */
export function skewMsAt({ schedule }: Run, node: number, tick: number): number {
  return schedule.clockOf(node).at(tick) - clockAt(tick, schedule.timeBase)
}

/**
 * Returns how far ahead a member's clock was when it wrote a timestamp. A node never lowers its own timestamp, so a
 * clock that was set back counts too, if it kept the member from writing the next one.
 */
export function skewMsOfStamp(run: Run, member: number, stamp: number, tick: number): number {
  const { trace, schedule } = run
  let entry = entriesAt(trace, member, tick + 1)[member] ?? null
  while (entry && entry.stamp !== stamp) entry = entry.previous
  // The member never held this timestamp, as after a flipped bit.
  if (entry === null) return 0
  const { heardTick: writtenTick } = entry
  const nextTick = writtenTick + trace.ticksPerRound
  const isHeldBack =
    nextTick <= tick &&
    truthDuring(trace, member, nextTick) === 'up' &&
    schedule.clockOf(member).at(nextTick) <= stamp &&
    skewMsAt(run, member, nextTick) < 0
  return skewMsAt(run, member, isHeldBack ? nextTick : writtenTick)
}
