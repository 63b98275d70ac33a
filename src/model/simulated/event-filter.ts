/** Categorises events, picks their icons, and filters them for the event log. */

import type { Messages } from '../../locales/index.ts'
import { beliefName, SUSPECT } from '../../sim/core/members/belief.ts'
import { type EventGroup, groupEvents, type LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { faultAffects } from '../../sim/trace/queries/fault-events.ts'
import type { IconName } from '../../ui/icon.tsx'
import { isSuspicion } from '../event-marks.ts'
import type { EventFilter, EventSign } from '../events.ts'
import { faultIcon } from './fault-icon.ts'

type EventCategory = keyof Messages['eventLog']['kinds']

const ICONS: Readonly<Record<Exclude<LogEvent['kind'], 'fault-begun'>, IconName>> = {
  down: 'cross',
  up: 'reset',
  'first-noticed': 'eye',
  'all-noticed': 'check',
  declared: 'cross',
  'all-declared': 'check',
  'false-alarm': 'alarm',
  refuted: 'undo',
  recovered: 'undo',
  froze: 'pause',
  resumed: 'play',
  agreed: 'check',
  'fault-over': 'check',
}

export function eventIcon(item: LogEvent): IconName {
  if (item.kind === 'fault-begun') return faultIcon(item.activeFault.fault)
  if ('isOnlyPaused' in item || 'stopped' in item || ('wrongly' in item && item.wrongly)) return 'alarm'
  if ('isRecovery' in item) return ICONS.recovered
  return isSuspicion(item) ? 'eye' : ICONS[item.kind]
}

/** A line about a suspicion or a verdict that is right has the mark of that belief. */
export function eventSign(item: LogEvent): EventSign {
  const icon = eventIcon(item)
  const isBelief = icon === 'eye' || item.kind === 'declared'
  return isBelief && icon !== 'alarm' && 'to' in item ? { belief: beliefName(item.to ?? SUSPECT) } : { icon }
}

export function eventCategory(item: LogEvent): EventCategory {
  switch (item.kind) {
    case 'down':
    case 'up':
    case 'froze':
    case 'resumed':
      return 'deaths'
    case 'first-noticed':
    case 'all-noticed':
    case 'all-declared':
      return 'noticed'
    case 'declared':
      return item.wrongly ? 'alarms' : 'noticed'
    case 'false-alarm':
    case 'refuted':
    case 'recovered':
      return 'alarms'
    case 'agreed':
      return 'agreed'
    case 'fault-begun':
    case 'fault-over':
      return 'faults'
  }
}

/** Whether an event passes the filter. Cluster-wide events match every node. */
export function matchesFilter(item: LogEvent, { categories, node }: EventFilter): boolean {
  if (!categories.has(eventCategory(item))) return false
  if (node === null || item.kind === 'agreed') return true
  if ('activeFault' in item) return faultAffects(item.activeFault, node)
  if ('tied' in item && item.tied?.includes(node)) return true
  return item.node === node || ('observer' in item && item.observer === node)
}

/**
 * Returns the lines that match the filter, and how many of them are before `tick`. Only events before `tick`
 * are grouped into lines; each later event is a line of its own.
 */
export function filterLines(
  events: readonly LogEvent[],
  tick: number,
  filter: EventFilter,
  toLines: (items: readonly LogEvent[]) => readonly EventGroup[] = groupEvents,
): { readonly lines: readonly EventGroup[]; readonly reached: number } {
  const matches = (item: LogEvent): boolean => matchesFilter(item, filter)
  const past = toLines(events.filter((item) => item.tick < tick)).flatMap((line): EventGroup[] => {
    const [first, ...more] = line.filter(matches)
    return first === undefined ? [] : [[first, ...more]]
  })
  const ahead = events.filter((item) => item.tick >= tick && matches(item))
  return { lines: [...past, ...ahead.map((item): EventGroup => [item])], reached: past.length }
}
