/**
 * Annotates a run's events for display, and tracks how far the user has watched: the simulation runs ahead of
 * that.
 */

import type { Run } from '../../session/session.ts'
import { isFailed } from '../../sim/core/members/belief.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { BeliefEvent } from '../../sim/trace/queries/event-groups.ts'
import { withTies } from '../../sim/trace/queries/event-log.ts'
import { markShown } from '../../sim/trace/queries/furthest-shown.ts'
import { truthDuring } from '../../sim/trace/queries/outages.ts'
import { wasOutOfDate } from '../../sim/trace/queries/verdicts.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import { capabilitiesOf } from '../capabilities.ts'
import { createPartitionCheck } from './partition-check.ts'

/**
 * Annotates events with the context that their descriptions need, such as tied detections or a node's first
 * start.
 */
export function describedEvents(run: Run, events: readonly ClusterEvent[]): readonly ClusterEvent[] {
  const tied = capabilitiesOf(run).hasTrace ? withVerdicts(run.trace, withTies(run.trace, events)) : events
  const absent = new Set(run.schedule.absent)
  const described = tied.map(
    (item): ClusterEvent =>
      item.kind === 'up' && absent.delete(item.node) ? { ...item, isFirst: true } : item,
  )
  return withRecoveries(described, createPartitionCheck({ schedule: run.schedule, events }))
}

/**
 * Sets `isOnlyPaused` on each verdict on a paused node. Omits the removal of an entry that was only out of date, which
 * would read as a false positive.
 */
function withVerdicts(trace: Trace, events: readonly ClusterEvent[]): readonly ClusterEvent[] {
  return events.flatMap((item): ClusterEvent[] => {
    if (item.kind === 'declared' && wasOutOfDate(trace, item.observer, item.node, item.tick)) return []
    const isVerdict = 'stages' in item && 'to' in item && item.to !== null && isFailed(item.to)
    return isVerdict && truthDuring(trace, item.node, item.tick) === 'frozen'
      ? [{ ...item, isOnlyPaused: true }]
      : [item]
  })
}

/**
 * Sets `isRecovery` on each convergence event that merely ends false positives, that is, when there has been
 * no join, failure or partition since the previous convergence.
 */
function withRecoveries(
  events: readonly ClusterEvent[],
  isCutOff: (judgement: BeliefEvent) => boolean,
): readonly ClusterEvent[] {
  let hadChange = true
  let hadFalsePositive = false
  return events.map((item) => {
    if (item.kind === 'down' || item.kind === 'up') hadChange = true
    if (item.kind === 'false-alarm') hadChange ||= isCutOff(item)
    if (item.kind === 'false-alarm' || 'isOnlyPaused' in item) hadFalsePositive = true
    if (item.kind !== 'agreed') return item
    const isRecovery = hadFalsePositive && !hadChange
    hadChange = false
    hadFalsePositive = false
    return isRecovery ? { ...item, isRecovery } : item
  })
}

/** Returns the furthest tick that the cursor has reached. */
export function furthestTickShown({ trace, frame }: Run): number {
  return markShown(trace, frame.tick)
}
