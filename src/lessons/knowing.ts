/** Trace queries for the lessons about how a rumour spreads. */
import { infectionIntervalsOf } from '../trace/questions/infection.ts'
import type { ScenarioTrace } from './lesson.ts'

/** The update being followed: a member and its stamp. */
export interface FollowedUpdate {
  readonly member: number
  readonly stamp: number
}

/** Returns the ticks at which nodes received the update, in ascending order. */
function infectionTicks({ trace }: ScenarioTrace, { member, stamp }: FollowedUpdate): readonly number[] {
  const end = trace.rounds * trace.ticksPerRound
  return infectionIntervalsOf(trace, member, stamp, end)
    .map(({ infection }) => infection.tick)
    .sort((a, b) => a - b)
}

/** Returns the end of the round in which the last node received the update, or null if one still lacks it. */
export function tickWhenAllInformed(played: ScenarioTrace, followed: FollowedUpdate): number | null {
  const { nodes, ticksPerRound } = played.trace
  const last = infectionTicks(played, followed)[nodes - 1]
  return last === undefined ? null : (Math.floor(last / ticksPerRound) + 1) * ticksPerRound
}

/** Counts the informed nodes at the start of each round. The last entry is the count at `tick`. */
export function informedByRound(
  played: ScenarioTrace,
  followed: FollowedUpdate,
  tick: number,
): readonly number[] {
  const { ticksPerRound } = played.trace
  const ticks = infectionTicks(played, followed)
  return Array.from({ length: Math.ceil(tick / ticksPerRound) + 1 }, (_, round) => {
    const end = Math.min(tick, round * ticksPerRound)
    return Math.max(1, ticks.filter((at) => at < end).length)
  })
}
