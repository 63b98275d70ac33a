/** The dissemination curve: how many nodes had the followed stamp in each round since it was created. */
import type { Followed } from '../../run/look-values.ts'
import {
  type Infection,
  type InfectionInterval,
  infectionIntervalsOf,
  spreadOf,
} from '../../trace/questions/infection.ts'
import type { Trace } from '../../trace/trace.ts'

export interface SpreadCurve {
  /** The infection at the origin. */
  readonly first: Infection
  /** The count at the start of each round, up to the cursor. */
  readonly counts: readonly number[]
  /** The count at the cursor, and the rounds elapsed. */
  readonly now: { readonly rounds: number; readonly count: number }
  readonly infections: readonly (Infection | null)[]
}

/**
 * Returns the curve up to a tick. Null if the stamp does not exist yet or its origin is no longer in the
 * trace.
 */
export function spreadCurve(trace: Trace, { member, stamp }: Followed, tick: number): SpreadCurve | null {
  const { first, infections } = spreadOf(trace, member, stamp, tick)
  if (first === null) return null
  const intervals = infectionIntervalsOf(trace, member, stamp, tick)
  const rounds = (tick - first.tick) / trace.ticksPerRound
  const counts = Array.from({ length: Math.floor(rounds) + 1 }, (_, round) =>
    round === 0 ? 1 : countAt(intervals, first.tick + round * trace.ticksPerRound),
  )
  const count = infections.filter((infection) => infection !== null).length
  return { first, counts, now: { rounds, count }, infections }
}

/** Counts the nodes that have the stamp just before a tick. */
function countAt(intervals: readonly InfectionInterval[], tick: number): number {
  let count = 0
  for (const { infection, untilTick } of intervals) if (infection.tick < tick && untilTick >= tick) count++
  return count
}

/** Returns the first round in which at least `nodes` nodes had the stamp, or null. */
export function roundsToReach({ counts }: SpreadCurve, nodes: number): number | null {
  const round = counts.findIndex((count) => count >= nodes)
  return round < 0 ? null : round
}
