/** The event log: a filterable list of what happened, newest first. */
import { useState } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import type { EventGroup, LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { runTimeBase } from '../actual-state.ts'
import { type EventFeed, useEventFeed } from './event-feed.ts'
import {
  EVENT_CATEGORIES,
  type EventCategory,
  type EventLogFilter,
  eventIcon,
  eventPage,
} from './event-filter.ts'
import './event-log.css'

/** The number of lines shown at first, and added on each request. */
const PAGE_SIZE = 40

/** A shorter log is quicker to read than to filter. */
const MIN_LINES_TO_FILTER = 4

const EVERYTHING: EventLogFilter = { groups: new Set(EVENT_CATEGORIES), node: null }

/** The event list under its heading. Renders nothing until the cursor has passed an event. */
export function EventLogSection({ run }: RunProps) {
  const { events } = useMessages().views
  const feed = useEventFeed(run)
  if (!hasEvents(feed, run)) return null
  return (
    <section className="event-log">
      <h2>{events.heading}</h2>
      <EventList run={run} feed={feed} />
    </section>
  )
}

/** The event list alone, for a view that would otherwise be blank. */
export function EventLog({ run }: RunProps) {
  const { eventLog } = useMessages()
  const feed = useEventFeed(run)
  return hasEvents(feed, run) ? <EventList run={run} feed={feed} /> : <p className="note">{eventLog.none}</p>
}

function hasEvents({ items: [first] }: EventFeed, { frame }: Run): boolean {
  return first !== undefined && first.tick < frame.tick
}

/** The events up to the cursor, newest first. Each one links to its moment. */
function EventList({ run, feed: { items, lines, describe } }: RunProps & { readonly feed: EventFeed }) {
  const { eventLog } = useMessages()
  const [filter, setFilter] = useState(EVERYTHING)
  const [pages, setPages] = useState(1)
  const { latest, older, ahead, next } = eventPage(items, run.frame.tick, filter, pages * PAGE_SIZE, lines)
  const hasFilters = filter !== EVERYTHING || latest.length + ahead >= MIN_LINES_TO_FILTER
  const change = (nextFilter: EventLogFilter): void => {
    setFilter(nextFilter)
    setPages(1)
  }
  const goTo = (item: LogEvent): void => void run.player.seek(item.tick + 1)
  return (
    <>
      {hasFilters && <EventFilterBar nodes={filterableNodes(run, items)} filter={filter} change={change} />}
      {next !== null && (
        <button type="button" className="quiet ahead" title={eventLog.aheadTitle} onClick={() => goTo(next)}>
          <Icon name="up" /> {eventLog.ahead(ahead)}
        </button>
      )}
      {latest.length + ahead === 0 && <p className="note">{eventLog.noneSuch}</p>}
      <ol>
        {latest.map((line) => (
          <EventRow key={eventKey(line[0])} run={run} line={line} describe={describe} goTo={goTo} />
        ))}
      </ol>
      {older > 0 && (
        <button type="button" className="quiet" onClick={() => setPages(pages + 1)}>
          {eventLog.older(older)}
        </button>
      )}
    </>
  )
}

/** A list of thousands would be useless, so a large cluster offers the nodes that have events. */
function filterableNodes({ kind, frame }: Run, items: readonly LogEvent[]): readonly number[] {
  if (kind === 'trace') return [...frame.up.keys()]
  return [...new Set(items.flatMap((item) => ('node' in item ? item.node : [])))].sort((a, b) => a - b)
}

interface EventFilterBarProps {
  readonly nodes: readonly number[]
  readonly filter: EventLogFilter
  change(filter: EventLogFilter): void
}

/** Filters the log by event category and by node. */
function EventFilterBar({ nodes, filter, change }: EventFilterBarProps) {
  const { eventLog } = useMessages()
  const toggle = (group: EventCategory): void => {
    const groups = new Set(filter.groups)
    if (!groups.delete(group)) groups.add(group)
    change({ ...filter, groups })
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: the filter is not a form.
    <div className="event-filter" role="group" aria-label={eventLog.filter}>
      {EVENT_CATEGORIES.map((group) => (
        <button
          key={group}
          type="button"
          className="filter"
          aria-pressed={filter.groups.has(group)}
          onClick={() => toggle(group)}
        >
          {eventLog.kinds[group]}
        </button>
      ))}
      <select
        aria-label={eventLog.node}
        value={filter.node ?? ''}
        onChange={(event) =>
          change({ ...filter, node: event.target.value === '' ? null : Number(event.target.value) })
        }
      >
        <option value="">{eventLog.everyNode}</option>
        {nodes.map((node) => (
          <option key={node} value={node} translate="no">
            {nodeName(node)}
          </option>
        ))}
      </select>
    </div>
  )
}

interface EventRowProps {
  readonly run: Run
  readonly line: EventGroup
  describe(line: EventGroup): string
  goTo(item: LogEvent): void
}

/** An expanded line lists at most this many events, since they are all alike. */
const MAX_ITEMS = 100

/** One log line. A click seeks to its event or, if the line groups several, expands it. */
function EventRow({ run, line, describe, goTo }: EventRowProps) {
  const { format, eventLog, transport } = useMessages()
  const [open, setOpen] = useState(false)
  const [item] = line
  const timeBase = runTimeBase(run)
  const round = transport.round(roundOf(item.tick, timeBase))
  const seconds = format.roughly(clockAt(item.tick, timeBase))
  const several = line.length > 1
  return (
    <li className={item.kind}>
      <button
        type="button"
        className="bare"
        title={several ? undefined : eventLog.seek(round, seconds)}
        aria-expanded={several ? open : undefined}
        onClick={() => (several ? setOpen(!open) : goTo(item))}
      >
        <Icon name={several && open ? 'up' : eventIcon(item)} />
        <span className="what">
          <Names>{describe(line)}</Names>
        </span>
        <span className="when">
          {round} <small>{seconds}</small>
        </span>
      </button>
      {several && open && (
        <ol>
          {line.slice(0, MAX_ITEMS).map((one) => (
            <EventRow key={eventKey(one)} run={run} line={[one]} describe={describe} goTo={goTo} />
          ))}
          {line.length > MAX_ITEMS && <li className="note">{eventLog.more(line.length - MAX_ITEMS)}</li>}
        </ol>
      )}
    </li>
  )
}

/** Returns a unique React key for an event. */
function eventKey(item: LogEvent): string {
  if ('activeFault' in item) return `${item.kind} ${item.index}`
  return Object.values(item).join(' ')
}
