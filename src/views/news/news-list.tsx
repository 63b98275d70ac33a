import './news-list.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import type { NewsItem } from '../../trace/questions/news-lines.ts'
import { Icon } from '../../ui/icon.tsx'
import { useWords } from '../../ui/words.ts'
import { type NewsFeed, useNewsFeed } from './news-feed.ts'
import { NewsFilter } from './news-filter.tsx'
import { excerptOf, NEWS_GROUPS, type NewsWish } from './news-kinds.ts'
import { keyOf, NewsRow } from './news-row.tsx'

interface Props {
  readonly run: Run
}

/** The number of lines shown at first, and added on each request. */
const PAGE_SIZE = 40

const EVERYTHING: NewsWish = { groups: new Set(NEWS_GROUPS), node: null }

/** The event list under its heading. Renders nothing until the cursor has passed an event. */
export function NewsSection({ run }: Props) {
  const { events } = useWords().views
  const feed = useNewsFeed(run)
  if (!hasEvents(feed, run)) return null
  return (
    <section className="news-list">
      <h2>{events.heading}</h2>
      <EventList run={run} feed={feed} />
    </section>
  )
}

/** The event list alone, for a view that would otherwise be blank. */
export function NewsList({ run }: Props) {
  const { newsList } = useWords()
  const feed = useNewsFeed(run)
  return hasEvents(feed, run) ? <EventList run={run} feed={feed} /> : <p className="note">{newsList.none}</p>
}

function hasEvents({ items: [first] }: NewsFeed, { frame }: Run): boolean {
  return first !== undefined && first.tick < frame.tick
}

/** The events up to the cursor, newest first. Each one links to its moment. */
function EventList({ run, feed: { items, lines, describe } }: Props & { readonly feed: NewsFeed }) {
  const { newsList } = useWords()
  const [filter, setFilter] = useState(EVERYTHING)
  const [pages, setPages] = useState(1)
  const { latest, older, ahead, next } = excerptOf(items, run.frame.tick, filter, pages * PAGE_SIZE, lines)
  const change = (nextFilter: NewsWish): void => {
    setFilter(nextFilter)
    setPages(1)
  }
  const goTo = (item: NewsItem): void => void run.player.seek(item.tick + 1)
  return (
    <>
      <NewsFilter nodes={run.trace.nodes} wish={filter} change={change} />
      {next !== null && (
        <button type="button" className="quiet ahead" title={newsList.aheadTitle} onClick={() => goTo(next)}>
          <Icon name="up" /> {newsList.ahead(ahead)}
        </button>
      )}
      {latest.length + ahead === 0 && <p className="note">{newsList.noneSuch}</p>}
      <ol>
        {latest.map((line) => (
          <NewsRow key={keyOf(line[0])} run={run} line={line} say={describe} goTo={goTo} />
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
