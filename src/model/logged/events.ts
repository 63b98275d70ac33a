/**
 * Adapts a real cluster's logged events for the event log. They are never grouped, because each one is
 * evidence.
 */
import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { countUpTo } from '../../session/incident/time-axis.ts'
import { beliefName } from '../../sim/core/members/belief.ts'
import { isLoggedBelief, type LoggedEvent } from '../../sim/trace/incident.ts'
import type { EventFilter, EventLine, EventSign, Events, StrokeKind } from '../events.ts'
import { gapPlaces } from './axis.ts'
import { describeEvent, drawnBelief, eventTime, involves } from './text.ts'

export function loggedEvents(replay: Replay, selected: number | null, t: Messages): Events {
  const { axis, incident, order, shortNames, store } = replay
  const { list } = t.replay
  const eventAt = (index: number) => incident.events[index] as LoggedEvent
  const indexesAbout = (member: number | null): number[] =>
    [...incident.events.keys()].filter((index) => member === null || involves(eventAt(index), member))
  // Cache each filter's result, because logs can be long and `list` is called whenever the cursor moves.
  const filtered = new WeakMap<EventFilter, readonly number[]>()
  return {
    isComplete: true,
    categories: list.kinds,
    members: new Map(order.map((member) => [member, shortNames[member] ?? ''])),
    selection: [selected, replay.select],
    words: list,
    isEmpty: () => false,
    list(filter) {
      const isListed = (index: number): boolean =>
        filter.categories.has(isLoggedBelief(eventAt(index).kind) ? 'beliefs' : 'signals')
      const indexes = filtered.get(filter) ?? indexesAbout(filter.node).filter(isListed)
      filtered.set(filter, indexes)
      return {
        length: indexes.length,
        reached: countUpTo(indexes, store.get().count - 1),
        line: (at) => loggedLine(replay, indexes[at] as number, t),
      }
    },
    strokes(width) {
      const pixels = new Map<StrokeKind, Set<number>>([['skipped', new Set(gapPlaces(replay, width))]])
      for (const index of indexesAbout(selected)) {
        const kind = strokeOf(eventAt(index))
        const x = Math.round(((axis.positions[index] as number) / axis.length) * width)
        pixels.set(kind, (pixels.get(kind) ?? new Set<number>()).add(x))
      }
      return pixels
    },
  }
}

/** Returns the event log's line for `incident.events[index]`. */
export function loggedLine(
  replay: Replay,
  index: number,
  t: Messages,
  afterCursor = index - (replay.store.get().count - 1),
): EventLine {
  const event = replay.incident.events[index] as LoggedEvent
  return {
    key: String(index),
    sign: signOf(event),
    text: describeEvent(replay, event, t),
    time: eventTime(replay, event),
    isCurrent: afterCursor === 0,
    isLater: afterCursor > 0,
    source: event.line,
    go: () => replay.showEvent(index),
  }
}

export function signOf({ kind }: LoggedEvent): EventSign {
  if (isLoggedBelief(kind)) return { belief: beliefName(drawnBelief(kind)) }
  if (kind === 'started') return { icon: 'plus' }
  return { icon: kind === 'stopped' ? 'leave' : 'warning' }
}

function strokeOf({ kind }: LoggedEvent): StrokeKind {
  if (!isLoggedBelief(kind)) return 'signal'
  return kind === 'left' ? 'removed' : kind
}
