import './news-list.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import type { LogEvent } from '../../trace/questions/news-lines.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { type EventFeed, useEventFeed } from './news-feed.ts'
import { EventFilterBar } from './news-filter.tsx'
import { EVENT_CATEGORIES, type EventLogFilter, eventPage } from './news-kinds.ts'
import { EventRow, eventKey } from './news-row.tsx'

interface Props {
  readonly run: Run
}

/** The number of lines shown at first, and added on each request. */
const PAGE_SIZE = 40

const EVERYTHING: EventLogFilter = { groups: new Set(EVENT_CATEGORIES), node: null }

/** The event list under its heading. Renders nothing until the cursor has passed an event. */
export function EventLogSection({ run }: Props) {
  const { events } = useMessages().views
  const feed = useEventFeed(run)
  if (!hasEvents(feed, run)) return null
  return (
    <section className="news-list">
      <h2>{events.heading}</h2>
      <EventList run={run} feed={feed} />
    </section>
  )
}

/** The event list alone, for a view that would otherwise be blank. */
export function EventLog({ run }: Props) {
  const { newsList } = useMessages()
  const feed = useEventFeed(run)
  return hasEvents(feed, run) ? <EventList run={run} feed={feed} /> : <p className="note">{newsList.none}</p>
}

function hasEvents({ items: [first] }: EventFeed, { frame }: Run): boolean {
  return first !== undefined && first.tick < frame.tick
}

/** The events up to the cursor, newest first. Each one links to its moment. */
function EventList({ run, feed: { items, lines, describe } }: Props & { readonly feed: EventFeed }) {
  const { newsList } = useMessages()
  const [filter, setFilter] = useState(EVERYTHING)
  const [pages, setPages] = useState(1)
  const { latest, older, ahead, next } = eventPage(items, run.frame.tick, filter, pages * PAGE_SIZE, lines)
  const change = (nextFilter: EventLogFilter): void => {
    setFilter(nextFilter)
    setPages(1)
  }
  const goTo = (item: LogEvent): void => void run.player.seek(item.tick + 1)
  return (
    <>
      <EventFilterBar nodes={run.trace.nodes} wish={filter} change={change} />
      {next !== null && (
        <button type="button" className="quiet ahead" title={newsList.aheadTitle} onClick={() => goTo(next)}>
          <Icon name="up" /> {newsList.ahead(ahead)}
        </button>
      )}
      {latest.length + ahead === 0 && <p className="note">{newsList.noneSuch}</p>}
      <ol>
        {latest.map((line) => (
          <EventRow key={eventKey(line[0])} run={run} line={line} say={describe} goTo={goTo} />
        ))}
      </ol>
      {older > 0 && (
        <button type="button" className="quiet" onClick={() => setPages(pages + 1)}>
          {newsList.older(older)}
        </button>
      )}
    </>
  )
}
