/** Limits a run's events to those that the user has seen. The simulation runs ahead of the cursor. */

import type { Run } from '../../session/session.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { withTies } from '../../sim/trace/queries/event-log.ts'
import { markShown } from '../../sim/trace/queries/furthest-shown.ts'
import { capabilitiesOf } from '../cluster/capabilities.ts'
import { useRefresh } from '../use-refresh.ts'

export interface SeenEvents {
  readonly events: readonly ClusterEvent[]
  /** The furthest tick shown so far. Events simulated beyond it stay hidden. */
  readonly horizonTick: number
}

/** Returns the events seen so far, refreshed a few times a second. */
export function useSeenEvents(run: Run): SeenEvents {
  useRefresh(run)
  const horizonTick = furthestTickShown(run)
  return { events: describedEvents(run, eventsBefore(run.events, horizonTick)), horizonTick }
}

/** Adds what the sentences need to know beyond the events: ties, and whether a start is a node's first. */
export function describedEvents(run: Run, events: readonly ClusterEvent[]): readonly ClusterEvent[] {
  const tied = capabilitiesOf(run).hasTrace ? withTies(run.trace, events) : events
  const absent = new Set(run.schedule.absent)
  return tied.map((item) =>
    item.kind === 'up' && absent.delete(item.node) ? { ...item, isFirst: true } : item,
  )
}

/** Returns the furthest tick that the cursor has reached. */
export function furthestTickShown({ trace, frame }: Run): number {
  return markShown(trace, frame.tick)
}

/** Searches from the end, because events are in tick order and few lie ahead. */
function eventsBefore(events: readonly ClusterEvent[], tick: number): readonly ClusterEvent[] {
  let end = events.length
  while (end > 0 && (events[end - 1] as ClusterEvent).tick >= tick) end--
  return end === events.length ? events : events.slice(0, end)
}
