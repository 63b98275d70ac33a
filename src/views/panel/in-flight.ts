import type { Run } from '../../run/run.ts'
import { dueAt, type InFlightMessage, isInFlight } from '../../trace/questions/flight.ts'
import { messagesSentBetween } from '../../trace/questions/flights.ts'

/** Returns the messages in flight at the cursor, in order of arrival. */
export function messagesInFlight(run: Run): readonly InFlightMessage[] {
  const { trace, frame, shownTick } = run
  const round = Math.floor(shownTick / trace.ticksPerRound)
  return messagesSentBetween(trace, round - run.plan.flightRounds, round)
    .filter((flight) => isInFlight(flight, frame, shownTick))
    .sort((a, b) => dueAt(a, shownTick) - dueAt(b, shownTick) || a.from - b.from || a.seq - b.seq)
}
