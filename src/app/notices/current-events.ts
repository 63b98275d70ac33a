import type { EventFeed } from '../../model/simulated/event-feed.ts'
import { isMinorEvent, type LogEvent } from '../../sim/trace/queries/event-groups.ts'

/**
 * Returns the feed as it is spoken. Events are announced some seconds late and by rank, so those that no longer hold
 * would be heard as the present state.
 */
export function withCurrentLines(feed: EventFeed, tick: number): EventFeed {
  return { ...feed, lines: (events) => feed.lines(whatStillHolds(events, tick)) }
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
