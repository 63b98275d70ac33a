import type { Run } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'

/** How far a node's wall clock is ahead of the true time; negative if it is behind. */
export function skewMsAt({ schedule }: Run, node: number, tick: number): number {
  return schedule.clockOf(node).at(tick) - clockAt(tick, schedule.timeBase)
}
