/** Adapts a simulated run's events for the event log and the timeline. */
import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import type { Action } from '../../sim/core/actions/fault.ts'
import { clockAt, roundOf } from '../../sim/core/time/clock.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { EventGroup, LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { type TimelineMark, timelineMarks } from '../event-marks.ts'
import type { EventLine, EventList, Events } from '../events.ts'
import { lastValue } from '../last-value.ts'
import { isStorm } from '../storm.ts'
import { runTimeBase } from './actual-state.ts'
import type { EventFeed } from './event-feed.ts'
import { eventCategory, eventIcon, eventSign, filterLines } from './event-filter.ts'

export function simulatedEvents(run: Run, feed: EventFeed, t: Messages): Events {
  const { events, items } = feed
  const { eventLog, transport, format } = t
  const timeBase = runTimeBase(run)
  const lineOf = (group: EventGroup): EventLine => {
    const [item] = group
    const parts = { length: group.length, line: (index: number) => lineOf([group[index] as LogEvent]) }
    return {
      key: 'activeFault' in item ? `${item.kind} ${item.index}` : Object.values(item).join(' '),
      kind: item.kind,
      sign: eventSign(item),
      text: feed.describe(group),
      time: transport.round(roundOf(item.tick, timeBase)),
      seconds: format.roughly(clockAt(item.tick, timeBase)),
      ...(group.length > 1 && { parts }),
      go: () => void run.player.revisit(item),
    }
  }
  const lastList = lastValue<EventList>()
  return {
    isComplete: false,
    categories: eventLog.kinds,
    members: new Map(filterableNodes(run, items).map((node) => [node, nodeName(node)])),
    words: { member: eventLog.node, allMembers: eventLog.everyNode, none: eventLog.noneSuch },
    isEmpty: () => items[0] === undefined || items[0].tick >= run.frame.tick,
    list(filter) {
      const { tick } = run.frame
      const passed = items.filter((item) => item.tick < tick).length
      return lastList([filter, passed], () => {
        const { lines, reached } = filterLines(items, tick, filter, feed.lines)
        return { length: lines.length, reached, line: (index) => lineOf(lines[index] as EventGroup) }
      })
    },
    marks(withScheduled) {
      const shown = withScheduled ? events : unscheduled(events, run.schedule.scenario.actions)
      // A check mark would present a storm as a success.
      const marks = timelineMarks(shown, t, timeBase).filter(
        ({ event }) => event?.kind !== 'agreed' || !isStorm(run),
      )
      return withScheduled ? [...marks, ...faultMarks(feed)] : marks
    },
  }
}

/**
 * Returns the nodes to offer in the log's filter. A large cluster has too many, so it offers only those with
 * events.
 */
function filterableNodes({ samples, schedule }: Run, items: readonly LogEvent[]): readonly number[] {
  if (samples === null) return Array.from({ length: schedule.scenario.nodes }, (_, node) => node)
  return [...new Set(items.flatMap((item) => ('node' in item ? item.node : [])))].sort((a, b) => a - b)
}

/** Marks the start and the end of each fault that stops no node, such as a partition. */
function faultMarks({ items, describe }: EventFeed): TimelineMark[] {
  return items
    .filter((item) => 'activeFault' in item)
    .map((event) => ({
      key: `${event.kind} ${event.index}`,
      tick: event.tick,
      event,
      look: event.kind === 'fault-begun' ? 'alarm' : 'plain',
      icon: eventIcon(event),
      text: describe([event]),
      rank: 1,
    }))
}

function unscheduled(events: readonly ClusterEvent[], actions: readonly Action[]): readonly ClusterEvent[] {
  const scheduled = new Set(actions.map(({ at, node }) => `${at} ${node}`))
  return events.filter(
    (item) =>
      !('node' in item && eventCategory(item) === 'deaths' && scheduled.has(`${item.tick} ${item.node}`)),
  )
}
