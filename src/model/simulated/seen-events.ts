/** What the user has seen of a run. The simulation runs ahead of the cursor. */

import type { Run } from '../../session/session.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { withTies } from '../../sim/trace/queries/event-log.ts'
import { markShown } from '../../sim/trace/queries/furthest-shown.ts'
import { capabilitiesOf } from '../capabilities.ts'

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
