/** Adjusts the event log for what the trace alone does not know: cut links and the protocol's purpose. */

import type { FaultSchedule } from '../../core/actions/schedule.ts'
import { DEAD, REMOVED, STALE } from '../../core/members/belief.ts'
import { type Declaration, detectsFailures } from '../../core/protocol.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { Trace } from '../trace.ts'
import type { ClusterEvent } from './cluster-event.ts'
import { isDetectedByAll } from './detection.ts'
import { clusterEventsOf, revivalsOf, stagesReached } from './event-log.ts'
import { failureRecordOf } from './failure-record.ts'
import { cutSidesIn } from './past-partitions.ts'
import { refutationsOf } from './refutations.ts'
import { sideSizes } from './sides.ts'

/**
 * Returns the events that a host page receives. A partitioned cluster has not converged even if no belief is wrong
 * yet, so that event moves to the end of the partition if it still holds. Protocols that detect no failures
 * never converge.
 */
export function publicEventsOf(
  trace: Trace,
  schedule: FaultSchedule,
  protocol: Pick<Declaration, 'beliefs'>,
): readonly ClusterEvent[] {
  const events = clusterEventsOf(trace)
  if (!detectsFailures(protocol)) return events.filter(({ kind }) => kind !== 'agreed')
  const cuts = schedule.activeFaults.filter(({ fault }) => fault.category === 'omission')
  if (cuts.length === 0) return events
  const sidesAt = cutSidesIn(events, schedule)
  const isCut = (tick: number): boolean => sideSizes(sidesAt(tick)).length > 1
  const endTick = trace.rounds * trace.ticksPerRound
  const healed = [...new Set(cuts.map(({ until }) => until))].filter(
    (tick) => tick > 0 && tick < endTick && isCut(tick - 1) && !isCut(tick),
  )
  const late = events.flatMap((item) =>
    item.kind === 'agreed'
      ? healed.filter((tick) => item.tick < tick && tick < item.untilTick).map((tick) => ({ ...item, tick }))
      : [],
  )
  const remaining = events.filter((item) => item.kind !== 'agreed' || !isCut(item.tick))
  return late.length === 0 ? remaining : [...late, ...remaining].sort((a, b) => a.tick - b.tick)
}

/**
 * In the public log, a detection by all also waits for the nodes that never knew the member. The page's figures do not,
 * so its own log takes those detections from the failure record.
 */
function withRecordedDetections(
  trace: Trace,
  protocol: Pick<Declaration, 'beliefs'>,
  publicEvents: readonly ClusterEvent[],
): readonly ClusterEvent[] {
  const outages = failureRecordOf(trace, trace.rounds * trace.ticksPerRound)?.outages.flat() ?? []
  const declaredBelief = protocol.beliefs.includes(DEAD) ? DEAD : REMOVED
  let events = publicEvents
  for (const { node, kind, start, end, result } of outages) {
    // A node that all had given up before its outage is not detected again.
    if (result === null || result.moment === start) continue
    const { counts } = result
    if (counts.unaware === 0 || !isDetectedByAll(counts)) continue
    const { tick } = result.moment
    const to = counts.declaredDead === counts.detected ? declaredBelief : STALE
    const isByAll = (item: ClusterEvent): boolean => {
      if (item.tick < start.tick || item.tick >= (end?.tick ?? NEVER)) return false
      if (item.kind === 'all-declared') return item.node === node && to !== STALE
      return item.kind === 'all-noticed' && item.node === node
    }
    const isEarlier = (item: ClusterEvent): boolean =>
      item.tick < tick || (item.tick === tick && item.kind !== 'agreed')
    const kept = events.filter((item) => item.tick < tick || !isByAll(item))
    const detection: ClusterEvent = {
      kind: kept.some(isByAll) ? 'all-declared' : 'all-noticed',
      tick,
      node,
      to,
      stages: stagesReached({ ...counts, observers: counts.detected }),
      wrongly: kind === 'pause' && to !== STALE,
    }
    const index = kept.findLastIndex(isEarlier) + 1
    events = [...kept.slice(0, index), detection, ...kept.slice(index)]
  }
  return events
}

/** Returns a memoised reader of the page's events. It recomputes when the trace or the schedule changes. */
export function createRunEventReader(
  trace: Trace,
  protocol: Pick<Declaration, 'beliefs' | 'stamp'>,
): (schedule: FaultSchedule) => readonly ClusterEvent[] {
  let known: { readonly schedule: FaultSchedule; readonly events: readonly ClusterEvent[] } | null = null
  const forget = (): void => {
    known = null
  }
  // Like the events, the failure record must begin before any round is evicted.
  failureRecordOf(trace, 0)
  trace.listen({ append: forget, cut: forget })
  return (schedule) => {
    if (known?.schedule !== schedule) {
      let events = publicEventsOf(trace, schedule, protocol)
      const revivals = detectsFailures(protocol) ? revivalsOf(trace) : []
      const own = [...revivals, ...(protocol.stamp === 'incarnation' ? refutationsOf(trace) : [])]
      if (own.length > 0) events = [...events, ...own].sort((a, b) => a.tick - b.tick)
      known = { schedule, events: withRecordedDetections(trace, protocol, events) }
    }
    return known.events
  }
}
