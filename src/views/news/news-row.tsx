import { useState } from 'react'
import { clockAt, roundOf } from '../../core/clock.ts'
import type { Run } from '../../run/run.ts'
import type { EventGroup, LogEvent } from '../../trace/questions/news-lines.ts'
import { LazyIcon } from '../../ui/later-icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { runTimeBase } from '../moment.ts'
import { eventIcon } from './news-kinds.ts'

interface EventRowProps {
  readonly run: Run
  readonly line: EventGroup
  say(line: EventGroup): string
  goTo(item: LogEvent): void
}

/** An expanded line lists at most this many events, since they are all alike. */
const MAX_ITEMS = 100

/** One log line. A click seeks to its event or, if the line groups several, expands it. */
export function EventRow({ run, line, say, goTo }: EventRowProps) {
  const { format, newsList, news, transport } = useMessages()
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
        title={several ? undefined : newsList.seek(round, seconds)}
        aria-expanded={several ? open : undefined}
        onClick={() => (several ? setOpen(!open) : goTo(item))}
      >
        <LazyIcon name={several && open ? 'up' : eventIcon(item)} />
        <span className="what">{say(line)}</span>
        <span className="when">
          {round} <small>{seconds}</small>
        </span>
      </button>
      {several && open && (
        <ol>
          {line.slice(0, MAX_ITEMS).map((one) => (
            <EventRow key={eventKey(one)} run={run} line={[one]} say={say} goTo={goTo} />
          ))}
          {line.length > MAX_ITEMS && <li className="note">{news.more(line.length - MAX_ITEMS)}</li>}
        </ol>
      )}
    </li>
  )
}

/** Returns a unique React key for an event. */
export function eventKey(item: LogEvent): string {
  if ('span' in item) return `${item.kind} ${item.index}`
  return Object.values(item).join(' ')
}
