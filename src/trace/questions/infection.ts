/**
 * Tracks how one timestamp of one member spreads: who had it when, and from whom. A node is infected from the
 * first message that carries this stamp or a newer one until it goes down or removes the member.
 */
import { perKey } from '../derived.ts'
import { createFold } from '../fold.ts'
import type { Trace } from '../trace.ts'
import { eventOffsetAt, isOffsetBefore } from '../word-place.ts'
import {
  type Infection,
  type InfectionInterval,
  type InfectionIntervals,
  infectionFoldRules,
} from './spells.ts'

export type { Infection, InfectionInterval } from './spells.ts'

/** How far a stamp has spread at a position. */
export interface Spread {
  /** By node: how it got the stamp, or null if it does not have it. */
  readonly infections: readonly (Infection | null)[]
  /** The earliest root of the infection tree; null if nobody has the stamp or the root is unknown. */
  readonly first: Infection | null
  /** Whether all rounds since the first infection are in memory. If not, some infections lack their cause. */
  readonly whole: boolean
}

/** Returns how far a member's stamp has spread at a position, and through which messages. */
export function spreadOf(trace: Trace, member: number, stamp: number, tick: number): Spread {
  const state = stateAt(trace, member, stamp, tick)
  if (!state)
    return { infections: Array.from({ length: trace.nodes }, () => null), first: null, whole: false }
  const now = eventOffsetAt(trace, tick)
  const infections = state.byNode.map((intervals) => {
    const interval = intervals.findLast(({ infection }) => isOffsetBefore(infection.place, now))
    return interval && !(interval.until && isOffsetBefore(interval.until, now)) ? interval.infection : null
  })
  return { infections, first: state.whole ? firstOf(infections) : null, whole: state.whole }
}

/**
 * Returns the whole rounds from the first infection to another, counting the first round as 1. All captions
 * and curves use this.
 */
export function withinRounds(
  first: Infection,
  { tick }: Pick<Infection, 'tick'>,
  ticksPerRound: number,
): number {
  return tick <= first.tick ? 0 : Math.floor((tick - first.tick) / ticksPerRound) + 1
}

/** Returns the infection intervals that began before a position. */
export function infectionIntervalsOf(
  trace: Trace,
  member: number,
  stamp: number,
  tick: number,
): readonly InfectionInterval[] {
  const now = eventOffsetAt(trace, tick)
  const intervals = stateAt(trace, member, stamp, tick)?.byNode.flat() ?? []
  return intervals.filter(({ infection }) => isOffsetBefore(infection.place, now))
}

/** The page follows only one or two stamps at a time. */
const MAX_STAMPS = 4

const spreads = perKey(MAX_STAMPS, (trace, member: number, stamp: number) =>
  createFold(trace, infectionFoldRules(trace, member, stamp)),
)

/** Returns the state up to at least a position, or null if that is not in memory. */
function stateAt(trace: Trace, member: number, stamp: number, tick: number): InfectionIntervals | null {
  const round = Math.min(Math.floor(tick / trace.ticksPerRound), trace.rounds)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  return spreads(trace, member, stamp).upTo(round + 1)
}

function firstOf(infections: readonly (Infection | null)[]): Infection | null {
  let first: Infection | null = null
  for (const infection of infections) {
    let root = infection
    while (root?.parent) root = root.parent
    if (root && (first === null || root.tick < first.tick)) first = root
  }
  return first
}
