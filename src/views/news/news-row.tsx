import { useState } from 'react'
import { clockAt, roundOf } from '../../core/clock.ts'
import type { Run } from '../../run/run.ts'
import type { NewsItem, NewsLine } from '../../trace/questions/news-lines.ts'
import { LaterIcon } from '../../ui/later-icon.tsx'
import { useWords } from '../../ui/words.ts'
import { paceOf } from '../moment.ts'
import { iconOf } from './news-kinds.ts'

interface EventRowProps {
  readonly run: Run
  readonly line: NewsLine
  say(line: NewsLine): string
  goTo(item: NewsItem): void
}

/** An expanded line lists at most this many events, since they are all alike. */
const MOST_ITEMS = 100

/** One log line. A click seeks to its event or, if the line groups several, expands it. */
export function NewsRow({ run, line, say, goTo }: EventRowProps) {
  const { format, newsList, news, transport } = useWords()
  const [open, setOpen] = useState(false)
  const [item] = line
  const timeBase = paceOf(run)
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
        <LaterIcon name={several && open ? 'up' : iconOf(item)} />
        <span className="what">{say(line)}</span>
        <span className="when">
          {round} <small>{seconds}</small>
        </span>
      </button>
      {several && open && (
        <ol>
          {line.slice(0, MOST_ITEMS).map((one) => (
            <NewsRow key={keyOf(one)} run={run} line={[one]} say={say} goTo={goTo} />
          ))}
          {line.length > MOST_ITEMS && <li className="note">{news.more(line.length - MOST_ITEMS)}</li>}
        </ol>
      )}
    </li>
  )
}

/** Returns a unique React key for an event. */
export function keyOf(item: NewsItem): string {
  if ('span' in item) return `${item.kind} ${item.index}`
  return Object.values(item).join(' ')
}
