import type { EventFeed } from '../../model/simulated/event-feed.ts'
import { entryOf, isMinorEvent, type LogEvent } from '../../sim/trace/queries/event-groups.ts'

/**
 * Returns the feed as it is spoken. Events are announced some seconds late and by rank, so those that no longer hold
 * would be heard as the present state.
 */
export function withCurrentLines(feed: EventFeed, tick: number): EventFeed {
  return { ...feed, lines: (events) => feed.lines(withoutUndoneRecoveries(whatStillHolds(events, tick))) }
}

/** An agreement ends the wrong beliefs before it, and may itself have ended. */
function whatStillHolds(events: readonly LogEvent[], tick: number): readonly LogEvent[] {
  const agreed = events.findLastIndex(({ kind }) => kind === 'agreed')
  return events.filter((event, index) =>
    event.kind === 'agreed'
      ? index === agreed && event.untilTick >= tick
      : index > agreed || !isMinorEvent(event),
  )
}

/** Recoveries are spoken last, even those that a new accusation has undone. */
function withoutUndoneRecoveries(events: readonly LogEvent[]): readonly LogEvent[] {
  const latest = new Map(events.filter(isMinorEvent).map((event) => [entryOf(event), event]))
  return events.filter(
    (event) => !isMinorEvent(event) || event.kind !== 'recovered' || latest.get(entryOf(event)) === event,
  )
}
