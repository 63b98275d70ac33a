/** Who knows what is followed, for the lessons about how news spreads. */
import { spellsOf } from '../trace/questions/infection.ts'
import type { Played } from './lesson.ts'

/** What is followed: a member's stamp. */
export interface KnownStamp {
  readonly member: number
  readonly stamp: number
}

/** The ticks at which the nodes came to know it, in their order. */
function heardTicks({ trace }: Played, { member, stamp }: KnownStamp): readonly number[] {
  const end = trace.rounds * trace.ticksPerRound
  return spellsOf(trace, member, stamp, end)
    .map(({ infection }) => infection.tick)
    .sort((a, b) => a - b)
}

/** The end of the round in which the last node came to know it; null while somebody does not. */
export function knownByAll(played: Played, followed: KnownStamp): number | null {
  const { nodes, ticksPerRound } = played.trace
  const last = heardTicks(played, followed)[nodes - 1]
  return last === undefined ? null : (Math.floor(last / ticksPerRound) + 1) * ticksPerRound
}

/** How many knew it at the start of each round up to a position, and then how many there. */
export function knownByRound(played: Played, followed: KnownStamp, tick: number): readonly number[] {
  const { ticksPerRound } = played.trace
  const heard = heardTicks(played, followed)
  return Array.from({ length: Math.ceil(tick / ticksPerRound) + 1 }, (_, round) => {
    const end = Math.min(tick, round * ticksPerRound)
    return Math.max(1, heard.filter((at) => at < end).length)
  })
}
