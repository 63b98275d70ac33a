/** The event log: a filterable list of what happened. Each line links to its moment. */
import './event-log.css'
import { memo, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { EventFilter, EventList, Events } from '../../model/events.ts'
import { useEvents } from '../../model/read-events.ts'
import type { SessionProps } from '../../session/session.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { eventRows } from './event-row.tsx'

export function EventLog({ run }: SessionProps) {
  const { eventLog } = useMessages()
  const events = useEvents(run)
  return events.isEmpty() ? <p className="note">{eventLog.none}</p> : <FilteredEvents events={events} />
}

/** A shorter log is quicker to read than to filter. */
const MIN_LINES_TO_FILTER = 4

function FilteredEvents({ events }: { readonly events: Events }) {
  const all = Object.keys(events.categories)
  const [categories, setCategories] = useState<ReadonlySet<string>>(new Set(all))
  const ownSelection = useState<number | null>(null)
  const [node, setNode] = events.selection ?? ownSelection
  const filter = useMemo(() => ({ categories, node }), [categories, node])
  const [wasFiltered, setFiltered] = useState(false)
  const change = (next: EventFilter): void => {
    setCategories(next.categories)
    setNode(next.node)
    setFiltered(true)
  }
  const list = events.list(filter)
  const hasFilters = events.isComplete || wasFiltered || list.length >= MIN_LINES_TO_FILTER
  const Lines = events.isComplete ? AllLines : LatestLines
  return (
    <>
      {hasFilters && <FilterBar events={events} filter={filter} change={change} />}
      {list.length === 0 && <p className="note">{events.words.none}</p>}
      {/* Another filter starts again at the cursor. */}
      <Lines key={[node, ...categories].join()} list={list} />
    </>
  )
}

interface FilterBarProps {
  readonly events: Events
  readonly filter: EventFilter
  change(filter: EventFilter): void
}

function FilterBar({ events: { categories, members, words }, filter, change }: FilterBarProps) {
  const { eventLog } = useMessages()
  const toggle = (category: string): void => {
    const shown = new Set(filter.categories)
    if (!shown.delete(category)) shown.add(category)
    change({ ...filter, categories: shown })
  }
  // A real cluster can have thousands of members.
  const options = useMemo(
    () =>
      [...members].map(([member, name]) => (
        <option key={member} value={member} translate="no">
          {name}
        </option>
      )),
    [members],
  )
  return (
    // biome-ignore lint/a11y/useSemanticElements: the filter is not a form.
    <div className="event-filter" role="group" aria-label={eventLog.filter}>
      {Object.entries(categories).map(([category, label]) => (
        <button
          key={category}
          type="button"
          className="filter"
          aria-pressed={filter.categories.has(category)}
          onClick={() => toggle(category)}
        >
          {label}
        </button>
      ))}
      <select
        aria-label={words.member}
        value={filter.node ?? ''}
        onChange={({ target }) =>
          change({ ...filter, node: target.value === '' ? null : Number(target.value) })
        }
      >
        <option value="">{words.allMembers}</option>
        {options}
      </select>
    </div>
  )
}

/** The number of latest lines shown at first, and added on each request. */
const LATEST_LINES = 40

/** The lines up to the cursor, newest first. The later ones are only counted. */
const LatestLines = memo(function LatestLines({ list }: { readonly list: EventList }) {
  const { eventLog } = useMessages()
  const [limit, setLimit] = useState(LATEST_LINES)
  const { length, reached } = list
  return (
    <>
      {reached < length && (
        <button
          type="button"
          className="quiet ahead"
          title={eventLog.aheadTitle}
          onClick={() => list.line(reached).go()}
        >
          <Icon name="up" /> {eventLog.ahead(length - reached)}
        </button>
      )}
      <ol>{eventRows(list, reached - limit, reached).reverse()}</ol>
      {reached > limit && (
        <button type="button" className="quiet" onClick={() => setLimit(limit + LATEST_LINES)}>
          {eventLog.older(reached - limit)}
        </button>
      )}
    </>
  )
})

const PAGE_LINES = 50
/** The next event stays in sight below the current one. */
const LOOKAHEAD_PX = 56

/** All lines in order of time, on the cursor's page. A page that the user turns to stays until the cursor moves. */
function AllLines({ list }: { readonly list: EventList }) {
  const words = useMessages().replay.list
  const { length, reached } = list
  const current = Math.max(0, reached - 1)
  const [turned, setTurned] = useState<{ reached: number; first: number } | null>(null)
  const first = turned?.reached === reached ? turned.first : current - (current % PAGE_LINES)
  const end = Math.min(first + PAGE_LINES, length)
  const box = useRef<HTMLOListElement>(null)
  useLayoutEffect(() => {
    // Only the list scrolls: `scrollIntoView` would also move the panel and the page.
    if (!box.current) return
    const item = box.current.children[current - first]
    const top = item instanceof HTMLElement ? item.offsetTop : 0
    const lowest = top + (item?.clientHeight ?? 0) + LOOKAHEAD_PX - box.current.clientHeight
    box.current.scrollTop = Math.min(Math.max(box.current.scrollTop, lowest), top)
  }, [current, first])
  const pageButton = (label: string, to: number) => {
    const exists = to >= 0 && to < length
    return (
      <button
        type="button"
        className="quiet"
        // A disabled button would drop the focus on the last page.
        aria-disabled={!exists}
        onClick={() => exists && setTurned({ reached, first: to })}
      >
        {label}
      </button>
    )
  }
  return (
    <>
      <ol className="event-page" ref={box}>
        {eventRows(list, first, end)}
      </ol>
      {length > PAGE_LINES && (
        <div className="event-pages">
          {pageButton(words.earlier, first - PAGE_LINES)}
          <span className="note">{words.range(first + 1, end, length)}</span>
          {pageButton(words.later, first + PAGE_LINES)}
        </div>
      )}
    </>
  )
}
