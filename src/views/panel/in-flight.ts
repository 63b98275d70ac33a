import type { Run } from '../../run/run.ts'
import { dueAt, type Flight, isUnderWay } from '../../trace/questions/flight.ts'
import { flightsBetween } from '../../trace/questions/flights.ts'

/** Returns the messages in flight at the cursor, in order of arrival. */
export function messagesUnderWay(run: Run): readonly Flight[] {
  const { trace, frame, shownTick } = run
  const round = Math.floor(shownTick / trace.ticksPerRound)
  return flightsBetween(trace, round - run.plan.flightRounds, round)
    .filter((flight) => isUnderWay(flight, frame, shownTick))
    .sort((a, b) => dueAt(a, shownTick) - dueAt(b, shownTick) || a.from - b.from || a.seq - b.seq)
}
