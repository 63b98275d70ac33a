/** Categorises events, picks their icons, and filters them for the event log. */

import { type EventGroup, groupEvents, type LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { faultAffects } from '../../sim/trace/queries/fault-events.ts'
import type { IconName } from '../../ui/icon.tsx'
import { faultIcon } from '../fault-icon.ts'

/** The categories that the log can be filtered by. */
export const EVENT_CATEGORIES = ['deaths', 'noticed', 'alarms', 'agreed', 'faults'] as const

export type EventCategory = (typeof EVENT_CATEGORIES)[number]

const ICONS: Readonly<Record<Exclude<LogEvent['kind'], 'fault-begun'>, IconName>> = {
  down: 'cross',
  up: 'reset',
  'first-noticed': 'eye',
  'all-noticed': 'check',
  declared: 'cross',
  'all-declared': 'check',
  'false-alarm': 'alarm',
  recovered: 'check',
  froze: 'pause',
  'goes-on': 'play',
  agreed: 'check',
  'fault-over': 'check',
}

export function eventIcon(item: LogEvent): IconName {
  if (item.kind === 'fault-begun') return faultIcon(item.activeFault.fault)
  return 'wrongly' in item && item.wrongly ? 'alarm' : ICONS[item.kind]
}

export function eventCategory(item: LogEvent): EventCategory {
  switch (item.kind) {
    case 'down':
    case 'up':
    case 'froze':
    case 'goes-on':
      return 'deaths'
    case 'first-noticed':
    case 'all-noticed':
    case 'all-declared':
      return 'noticed'
    case 'declared':
      return item.wrongly ? 'alarms' : 'noticed'
    case 'false-alarm':
    case 'recovered':
      return 'alarms'
    case 'agreed':
      return 'agreed'
    case 'fault-begun':
    case 'fault-over':
      return 'faults'
  }
}

/** Selects events of the given categories and, unless `node` is null, about that node. */
export interface EventLogFilter {
  readonly groups: ReadonlySet<EventCategory>
  readonly node: number | null
}

/** Whether an event passes the filter. Cluster-wide events match every node. */
export function matchesFilter(item: LogEvent, { groups, node }: EventLogFilter): boolean {
  if (!groups.has(eventCategory(item))) return false
  if (node === null || item.kind === 'agreed') return true
  if ('activeFault' in item) return faultAffects(item.activeFault, node)
  if ('tied' in item && item.tied?.includes(node)) return true
  return item.node === node || ('observer' in item && item.observer === node)
}

/** The part of the log that is shown at a tick. */
export interface EventPage {
  /** The lines before the tick, newest first. */
  readonly latest: readonly EventGroup[]
  /** The number of older lines left out. */
  readonly older: number
  /** The number of events after the tick, and the first of them. */
  readonly ahead: number
  readonly next: LogEvent | null
}

/** Returns up to `limit` matching lines before `tick`, with counts of the rest. */
export function eventPage(
  events: readonly LogEvent[],
  tick: number,
  filter: EventLogFilter,
  limit: number,
  toLines: (items: readonly LogEvent[]) => readonly EventGroup[] = groupEvents,
): EventPage {
  const firstAhead = events.findIndex((item) => item.tick >= tick)
  const now = firstAhead < 0 ? events.length : firstAhead
  const ahead = events.slice(now).filter((item) => matchesFilter(item, filter))
  const lines = toLines(events.slice(0, now)).flatMap((line): readonly EventGroup[] => {
    const [first, ...more] = line.filter((item) => matchesFilter(item, filter))
    return first === undefined ? [] : [[first, ...more]]
  })
  return {
    latest: lines.slice(-limit).reverse(),
    older: Math.max(0, lines.length - limit),
    ahead: ahead.length,
    next: ahead[0] ?? null,
  }
}
