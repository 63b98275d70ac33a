/** Queries the failure record for the periods in which nodes were down or paused, and for their detection. */
import type { Truth } from '../../core/members/truth.ts'
import { frameAt } from '../derived.ts'
import { type EventOffset, eventOffsetAt, isOffsetBefore } from '../event-offset.ts'
import type { Trace } from '../trace.ts'
import { type DetectionCounts, detectionCountsOf, isDetectedByAll } from './detection.ts'
import {
  BEFORE_RECORD,
  type BeliefInterval,
  failureRecordOf,
  isOpenAt,
  type OutageKind,
  type RecordedOutage,
} from './failure-record.ts'

/**
 * An outage as it is known at a position. Killing a paused node ends one outage and begins another. Once all
 * observers have given the node up, only `endTick` can still change.
 */
export interface Outage {
  readonly node: number
  readonly kind: OutageKind
  readonly tick: number
  /** Null while it lasts. */
  readonly endTick: number | null
  /**
   * By running observer, earliest first: the tick since which it at least suspects the node. One that already did
   * counts from the outage's start.
   */
  readonly noticed: ReadonlyMap<number, number>
  /** The same for its verdict, which is later if a suspicion comes first. */
  readonly givenUp: ReadonlyMap<number, number>
  /** The tick of the last verdict, once every running node that knows the node has given it up. */
  readonly detectedTick: number | null
  /** The observers' beliefs: when all had given the node up, or else at the outage's end, or else now. */
  readonly notice: DetectionCounts
}

/** Returns the outages that began before a position, oldest first. Omits those of zero length. */
export function outagesAt(trace: Trace, position: number): readonly Outage[] {
  return recordedBefore(trace, position).map((outage) => asKnownAt(trace, position, outage))
}

/** Returns the latest crash of a node that is still down, or else the latest crash. `only` limits it to one node. */
export function latestCrashAt(trace: Trace, position: number, only?: number): Outage | null {
  const now = eventOffsetAt(trace, position)
  const crashes = recordedBefore(trace, position).filter(
    ({ kind, node }) => kind === 'crash' && node === (only ?? node),
  )
  const crash = crashes.findLast((one) => isOpenAt(one, now)) ?? crashes.at(-1)
  return crash ? asKnownAt(trace, position, crash) : null
}

/** Whether a node's latest outage before a position was a leave, whether or not it has come back since. */
export function wasLastOutageLeave(trace: Trace, node: number, position: number): boolean {
  const outages = failureRecordOf(trace, position)?.outages[node] ?? []
  return outages.findLast(({ start }) => start.tick < position)?.kind === 'leave'
}

/** Returns a node's actual state in a tick, after that tick's faults. */
export function truthDuring(trace: Trace, node: number, tick: number): Truth {
  const outage = failureRecordOf(trace, tick)?.outages[node]?.findLast(
    ({ start, end }) => start.tick <= tick && (end === null || tick < end.tick),
  )
  if (outage === undefined) return 'up'
  return outage.kind === 'pause' ? 'frozen' : 'down'
}

function recordedBefore(trace: Trace, position: number): RecordedOutage[] {
  const now = eventOffsetAt(trace, position)
  return (failureRecordOf(trace, position)?.outages.flat() ?? [])
    .filter(
      ({ kind, start, end }) => kind !== 'absence' && start !== BEFORE_RECORD && end?.tick !== start.tick,
    )
    .filter(({ start }) => isOffsetBefore(start, now))
    .sort((a, b) => a.start.round - b.start.round || a.start.at - b.start.at)
}

function asKnownAt(trace: Trace, position: number, outage: RecordedOutage): Outage {
  const { node, kind, start, end, result } = outage
  const now = eventOffsetAt(trace, position)
  const isFinal = result !== null && isOffsetBefore(result.moment, now)
  const notice = isFinal ? result.counts : detectionCountsOf(frameAt(trace, position), node)
  const givenUp = ticksByObserver(outage.givenUp, now)
  return {
    node,
    kind,
    tick: start.tick,
    endTick: end && isOffsetBefore(end, now) ? end.tick : null,
    noticed: ticksByObserver(outage.noticed, now),
    givenUp,
    detectedTick: isDetectedByAll(notice) ? Math.max(...givenUp.values()) : null,
    notice,
  }
}

function ticksByObserver(intervals: readonly BeliefInterval[], now: EventOffset): Map<number, number> {
  const held = intervals.filter((one) => isOpenAt(one, now)).sort((a, b) => a.sinceTick - b.sinceTick)
  return new Map(held.map(({ observer, sinceTick }) => [observer, sinceTick]))
}
