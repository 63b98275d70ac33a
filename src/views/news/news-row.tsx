import { useState } from 'react'
import { clockAt, roundOf } from '../../core/clock.ts'
import type { Run } from '../../run/run.ts'
import type { NewsItem, NewsLine } from '../../trace/questions/news-lines.ts'
import { LaterIcon } from '../../ui/later-icon.tsx'
import { useLaterWords } from '../../ui/words.ts'
import { paceOf } from '../moment.ts'
import { iconOf } from './news-kinds.ts'

interface Props {
  readonly run: Run
  readonly line: NewsLine
  say(line: NewsLine): string
  goTo(item: NewsItem): void
}

/** So many are shown of a line that opens; each of them says much the same. */
const MOST_ITEMS = 100

/** One line of the news. It leads to its moment, or, where it stands for several, opens and shows each of them. */
export function NewsRow({ run, line, say, goTo }: Props) {
  const { format, newsList, news, transport } = useLaterWords()
  const [open, setOpen] = useState(false)
  const [item] = line
  const pace = paceOf(run)
  const round = transport.round(roundOf(item.tick, pace))
  const seconds = format.roughly(clockAt(item.tick, pace))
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

/** What tells a piece of news from all others. */
export function keyOf(item: NewsItem): string {
  if ('span' in item) return `${item.kind} ${item.index}`
  return Object.values(item).join(' ')
}
