/** Finds the steps in which messages are delivered or lost. */
import { createRoundIndex, perTrace } from '../derived.ts'
import { type Arrival, arrivalsIn } from '../position.ts'
import type { Trace } from '../trace.ts'

/** Only the rounds around the cursor are queried. */
const MAX_ROUNDS = 8

const arrivals = perTrace((trace) => createRoundIndex(trace, arrivalsIn, MAX_ROUNDS))

/** The arrivals of a round, in trace order. */
export function arrivalsOf(trace: Trace, round: number): readonly Arrival[] {
  return arrivals(trace).of(round)
}

/** The arrival that ends exactly at a position, if any. */
export function arrivalAt(trace: Trace, position: number): Arrival | null {
  const round = Math.ceil(position / trace.ticksPerRound) - 1
  return round < 0 ? null : (arrivalsOf(trace, round).find(({ after }) => after === position) ?? null)
}
