/** The dissemination curve (how many nodes had the followed stamp in each round) and its description. */

import type { Messages } from '../../locales/index.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import type { SpreadTheory } from '../../sim/core/math/spread-theory.ts'
import {
  type Infection,
  type InfectionInterval,
  infectionIntervalsOf,
  spreadOf,
} from '../../sim/trace/queries/infection.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import type { TheoryApplicability } from './spread-theory.ts'

export interface SpreadCurve {
  /** The first infection, which is the creation of the stamp at its origin. */
  readonly first: Infection
  /**
   * The number of nodes that had the stamp at the start of each round since its creation, up to the cursor.
   */
  readonly counts: readonly number[]
  /** The rounds elapsed at the cursor, and the number of nodes that have the stamp there. */
  readonly now: { readonly rounds: number; readonly count: number }
  readonly infections: readonly (Infection | null)[]
  /** When each node had the stamp, including the nodes that have lost it since. */
  readonly intervals: readonly InfectionInterval[]
}

/**
 * Returns the curve up to a tick. Null if the stamp does not exist yet or its origin is no longer in the
 * trace.
 */
export function spreadCurve(trace: Trace, { member, stamp }: Followed, tick: number): SpreadCurve | null {
  const { first, infections } = spreadOf(trace, member, stamp, tick)
  if (first === null) return null
  const intervals = infectionIntervalsOf(trace, member, stamp, tick)
  // Count the run's own rounds, as `withinRounds` does, even if the stamp was created in the middle of one.
  const startTick = first.tick - (first.tick % trace.ticksPerRound)
  const rounds = (tick - startTick) / trace.ticksPerRound
  const counts = Array.from({ length: Math.floor(rounds) + 1 }, (_, round) =>
    round === 0 ? 1 : countAt(intervals, startTick + round * trace.ticksPerRound),
  )
  const count = infections.filter((infection) => infection !== null).length
  return { first, counts, now: { rounds, count }, infections, intervals }
}

/** Counts the nodes that have the stamp just before a tick. */
function countAt(intervals: readonly InfectionInterval[], tick: number): number {
  let count = 0
  for (const { infection, untilTick } of intervals) if (infection.tick < tick && untilTick >= tick) count++
  return count
}

/** Returns the first round in which at least `nodes` nodes had the stamp, or null. */
export function roundsToReach({ counts }: Pick<SpreadCurve, 'counts'>, nodes: number): number | null {
  const round = counts.findIndex((count) => count >= nodes)
  return round < 0 ? null : round
}

/**
 * Returns the rounds that it took until all nodes that were up had the stamp, or null. `up` is their number now. Each
 * round is judged by its own number, so that a later crash or restart does not change the result.
 */
export function roundsToReachAll(
  trace: Trace,
  { first, counts, now }: SpreadCurve,
  up: number,
): number | null {
  const firstRound = Math.floor(first.tick / trace.ticksPerRound)
  const complete = roundStatsBefore(trace, firstRound + counts.length - 1).find(
    ({ round, up: then }) =>
      round >= firstRound && then > 0 && (counts[round - firstRound + 1] as number) >= then,
  )
  if (complete) return complete.round - firstRound + 1
  return up > 0 && now.count >= up ? Math.ceil(now.rounds) : null
}

export function describeAgainstTheory(
  curve: Pick<SpreadCurve, 'counts'>,
  theory: SpreadTheory,
  { spread, format }: Messages,
): string {
  const full = roundsToReach(curve, theory.nodes)
  const round = curve.counts.length - 1
  const percent = format.percent(theory.band.coverage)
  const { from, to } = theory.band
  if (full !== null) return spread.took(theory.nodes, full, oneDecimal(theory.mean), from, to, percent)
  const expected = oneDecimal(theory.expected[round] ?? theory.nodes)
  const low = theory.low[round] ?? theory.nodes
  const high = theory.high[round] ?? theory.nodes
  return spread.soFar(curve.counts[round] as number, theory.nodes, round, expected, low, high)
}

/** Describes the model behind the expected curve, or why none applies. */
export function describeApplicability(
  { theory, mismatch }: TheoryApplicability,
  { spread }: Messages,
): string {
  if (theory) return spread.source(theory.nodes, spread.gossipModes[theory.exchange], theory.fanout)
  return mismatch === null ? '' : spread.mismatches[mismatch]
}
