/** The feed of the event log: a run's events and faults, and the sentences that describe them. */
import { useMemo, useRef } from 'react'
import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import { areSame } from '../../session/equality.ts'
import { MAX_NODES } from '../../session/samples/limits.ts'
import { scheduledEventsOf } from '../../session/samples/process-events.ts'
import type { Run } from '../../session/session.ts'
import { beliefName, isFailed } from '../../sim/core/members/belief.ts'
import type { ClusterEvent, Judged, Tied } from '../../sim/trace/queries/cluster-event.ts'
import {
  type EventGroup,
  groupEvents,
  isMinorEvent,
  type LogEvent,
  type MinorEvent,
} from '../../sim/trace/queries/event-groups.ts'
import { mergeFaultEvents } from '../../sim/trace/queries/fault-events.ts'
import { useMessages } from '../../ui/messages.ts'
import { exitReasonKey, runTimeBase } from './actual-state.ts'
import { createPartitionCheck } from './partition-check.ts'
import { describedEvents, furthestTickShown } from './seen-events.ts'

export interface EventFeed {
  /**
   * The cluster's events in tick order, up to the furthest tick shown. Events simulated beyond it stay
   * hidden.
   */
  readonly events: readonly ClusterEvent[]
  /** `events`, merged with an item for the start and the end of each fault. */
  readonly items: readonly LogEvent[]
  /** Groups items into log lines. */
  lines(items: readonly LogEvent[]): readonly EventGroup[]
  /** Describes a line as a sentence, without the full stop. */
  describe(line: EventGroup): string
}

/** Returns the event feed so far, as the same object until its items change. */
export function useEventFeed(run: Run | null): EventFeed | null {
  const t = useMessages()
  const schedule = run?.schedule
  const horizonTick = run ? furthestTickShown(run) : 0
  const scheduled = useMemo(() => (schedule ? scheduledEventsOf(schedule) : []), [schedule])
  const faults = useSameItems(scheduled.filter(({ tick }) => tick < horizonTick))
  const seen = useSameItems(run?.events.filter(({ tick }) => tick < horizonTick) ?? [])
  return useMemo(() => {
    if (!run || !schedule) return null
    const events = describedEvents(run, seen)
    const isCutOff = createPartitionCheck({ schedule, events })
    return {
      events,
      items: mergeFaultEvents(faults, events),
      lines: (items) => groupEvents(items, isCutOff),
      describe(line) {
        const [item] = line
        const passing = line.filter(isMinorEvent)
        if (isSome(passing)) return describeTransientEvents(passing, passing.every(isCutOff), t)
        if ('isOnlyPaused' in item) return t.happened.onlyPaused(describeEvent(item, t))
        if (!('activeFault' in item)) return describeEvent(item, t)
        const what = actionLabel(t.faultMessages, item.activeFault.action, runTimeBase(run))
        return item.kind === 'fault-begun' ? what : t.happened.over(what)
      },
    }
  }, [run, schedule, faults, seen, t])
}

/**
 * Returns the previous render's array if it has the same items, so that it is a stable dependency for
 * `useMemo`.
 */
function useSameItems<Item>(items: readonly Item[]): readonly Item[] {
  const kept = useRef(items)
  if (!areSame(kept.current, items)) kept.current = items
  return kept.current
}

function isSome<Item>(items: readonly Item[]): items is readonly [Item, ...Item[]] {
  return items.length > 0
}

/** Describes an event as a sentence, without the full stop. */
function describeEvent(item: ClusterEvent, { happened, views }: Messages): string {
  switch (item.kind) {
    case 'down':
      return happened[exitReasonKey(item.reason)](item.node)
    case 'up':
      return happened[item.isFirst ? 'firstStart' : 'restarted'](item.node)
    case 'froze':
      return happened.froze(item.node)
    case 'resumed':
      return happened.resumed(item.node)
    case 'first-noticed':
      return describeFirstDetection(item, happened)
    case 'all-noticed':
    case 'all-declared':
      return happened.byAll(item.node, item.to === null ? null : beliefName(item.to))
    case 'declared':
      return item.wrongly
        ? happened.falseAlarm(views.believes[beliefName(item.to)](item.observer, item.node))
        : describeFirstDetection(item, happened)
    case 'false-alarm':
    case 'refuted':
    case 'recovered':
      return describeTransientEvents([item], false, { happened, views })
    case 'agreed':
      return item.isRecovery ? happened.recovery : happened.agreed
  }
}

function describeFirstDetection(
  { node, observer, to, tied }: Judged & Tied,
  happened: Messages['happened'],
): string {
  return tied
    ? happened.tie(tied.length, node, beliefName(to))
    : happened.isFirst[beliefName(to)](observer, node)
}

/**
 * Describes a group of wrong beliefs, or their retractions, in one sentence. A mere suspicion is no false positive, and
 * across a partition the line names that cause instead.
 */
export function describeTransientEvents(
  items: readonly [MinorEvent, ...MinorEvent[]],
  isCut: boolean,
  { happened, views }: Pick<Messages, 'happened' | 'views'>,
): string {
  const [first] = items
  const { kind, node, observer, to } = first
  const { again, doubted, falseAlarm, cutOff } = happened
  const nodes = new Set(items.map((item) => item.node)).size
  const observers = new Set(items.map((item) => item.observer)).size
  const entries = new Set(items.map((item) => item.observer * MAX_NODES + item.node)).size
  const phrase = (one: string, { by, of, all }: Omit<typeof again, 'one'>): string => {
    if (nodes === 1) return observers === 1 ? one : of(observers, node)
    return observers === 1 ? by(observer, nodes) : all(nodes, entries)
  }
  if (kind === 'refuted') return happened.refuted(nodes, node)
  if (first.kind === 'recovered') {
    const revival = phrase(again.one(observer, node), again)
    return first.stopped ? happened.stillStopped[first.stopped](revival, nodes) : revival
  }
  const what = phrase(views.believes[beliefName(to)](observer, node), doubted)
  if (isCut) return cutOff(what)
  return items.some((item) => isFailed(item.to)) ? falseAlarm(what) : happened.wrongSuspicion(what)
}
