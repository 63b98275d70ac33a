/** The incident's events in order of time, a page at a time, with filters. */
import '../events/event-log.css'
import './events.css'
import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { countUpTo } from '../../session/incident/time-axis.ts'
import { isLoggedBelief } from '../../sim/trace/incident.ts'
import { useMessages } from '../../ui/messages.ts'
import { involves } from './describe.ts'
import { LoggedEventItem } from './event-item.tsx'
import { type ReplayProps, useReplay } from './use-replay.ts'

const PAGE_EVENTS = 50
/** The next event stays in sight below the current one. */
const LOOKAHEAD_PX = 56
const KINDS = ['all', 'beliefs', 'signals'] as const

/** Follows the cursor. A page that the user turns to stays until the cursor moves. */
export function LoggedEventList({ replay }: ReplayProps) {
  const { list, panel } = useMessages().replay
  const count = useReplay(replay, (state) => state.count)
  const selected = useReplay(replay, (state) => state.selected)
  const [kind, setKind] = useState<string>('all')
  const indexes = useMemo(() => {
    const found: number[] = []
    replay.incident.events.forEach((event, index) => {
      const isOfKind = kind === 'all' || isLoggedBelief(event.kind) === (kind === 'beliefs')
      if (isOfKind && (selected === null || involves(event, selected))) found.push(index)
    })
    return found
  }, [replay, selected, kind])
  const [turned, setTurned] = useState<{ indexes: unknown; count: number; page: number } | null>(null)
  const reached = Math.max(0, countUpTo(indexes, count - 1) - 1)
  const isTurned = turned?.indexes === indexes && turned.count === count
  const page = isTurned ? turned.page : Math.floor(reached / PAGE_EVENTS)
  const first = page * PAGE_EVENTS
  const shown = indexes.slice(first, first + PAGE_EVENTS)
  const box = useRef<HTMLOListElement>(null)
  useLayoutEffect(() => {
    // Only the list scrolls: `scrollIntoView` would also move the panel and the page.
    const item = box.current?.children[reached - first]
    if (!box.current) return
    const top = item instanceof HTMLElement ? item.offsetTop : 0
    const lowest = top + (item?.clientHeight ?? 0) + LOOKAHEAD_PX - box.current.clientHeight
    box.current.scrollTop = Math.min(Math.max(box.current.scrollTop, lowest), top)
  }, [reached, first])
  const members = useMemo(
    () =>
      replay.order.map((member) => (
        <option key={member} value={member}>
          {replay.shortNames[member]}
        </option>
      )),
    [replay],
  )
  const pageButton = (label: string, by: number, isThere: boolean) => (
    <button
      type="button"
      className="quiet"
      // A disabled button would drop the focus on the last page.
      aria-disabled={!isThere}
      onClick={() => isThere && setTurned({ indexes, count, page: page + by })}
    >
      {label}
    </button>
  )
  return (
    <section className="logged-events" aria-label={panel.events}>
      <div className="event-filter">
        <select
          aria-label={list.member}
          value={selected ?? -1}
          onChange={({ target }) => replay.select(Number(target.value))}
        >
          <option value={-1}>{list.allMembers}</option>
          {members}
        </select>
        <select aria-label={list.kind} value={kind} onChange={({ target }) => setKind(target.value)}>
          {KINDS.map((each) => (
            <option key={each} value={each}>
              {list.kinds[each]}
            </option>
          ))}
        </select>
      </div>
      {shown.length === 0 && <p className="note">{list.none}</p>}
      <ol ref={box}>
        {shown.map((index) => (
          <LoggedEventItem key={index} replay={replay} index={index} />
        ))}
      </ol>
      {indexes.length > PAGE_EVENTS && (
        <div className="event-pages">
          {pageButton(list.earlier, -1, page > 0)}
          <span className="note">{list.range(first + 1, first + shown.length, indexes.length)}</span>
          {pageButton(list.later, 1, first + PAGE_EVENTS < indexes.length)}
        </div>
      )}
    </section>
  )
}
