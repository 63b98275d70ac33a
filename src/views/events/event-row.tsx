/** One line of the event log. */
import './event-log.css'
import { range } from 'd3'
import { useState } from 'react'
import type { EventLine, EventList, EventSign } from '../../model/events.ts'
import { showControls } from '../../sim/core/input/control-characters.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { BeliefMark } from '../legend/belief-mark.tsx'

/** An expanded line lists at most this many events, since they are all alike. */
const MAX_PARTS = 100

/** Returns the rows of a list from `start` up to `end`, as far as it has them. */
export function eventRows({ length, line }: Omit<EventList, 'reached'>, start: number, end: number) {
  const lines = range(Math.max(start, 0), Math.min(end, length)).map(line)
  return lines.map((each) => <EventRow key={each.key} line={each} />)
}

/** A click seeks to its event or, if the line groups several, expands it. The current event shows its source. */
export function EventRow({ line }: { readonly line: EventLine }) {
  const { eventLog } = useMessages()
  const [isOpen, setOpen] = useState(false)
  const { time, seconds, parts, sign } = line
  return (
    <li
      className={`event-line ${line.isLater ? 'later' : (line.kind ?? '')}`}
      data-icon={'icon' in sign ? sign.icon : undefined}
    >
      <button
        type="button"
        className="bare"
        title={seconds && !parts ? eventLog.seek(time, seconds) : undefined}
        aria-current={line.isCurrent}
        aria-expanded={parts && isOpen}
        onClick={parts ? () => setOpen(!isOpen) : line.go}
      >
        <EventMark sign={parts && isOpen ? { icon: 'up' } : sign} />
        <span className="what">
          <WholeNames text={line.text} />
        </span>
        <span className="when">
          {time} {seconds && <small>{seconds}</small>}
        </span>
      </button>
      {line.isCurrent && <LogLineText line={line.source} />}
      {parts && isOpen && (
        <ol>
          {eventRows(parts, 0, MAX_PARTS)}
          {parts.length > MAX_PARTS && <li className="note">{eventLog.more(parts.length - MAX_PARTS)}</li>}
        </ol>
      )}
    </li>
  )
}

export function EventMark({ sign }: { readonly sign: EventSign }) {
  return 'icon' in sign ? <Icon name={sign.icon} /> : <BeliefMark belief={sign.belief} />
}

/** With the punctuation after it, which must not start a line. */
const HYPHENATED = /([\w.…]+(?:-[\w.…]+)+[,:;，。、：]?)/

/** A sentence that does not wrap at the hyphen of a name such as web-2. */
export function WholeNames({ text }: { readonly text: string }) {
  return text.split(HYPHENATED).map((part, at) => {
    const key = `${at} ${part}`
    if (at % 2 === 0) return <Names key={key}>{part}</Names>
    return (
      <bdi key={key} className="whole-name">
        <Names>{part}</Names>
      </bdi>
    )
  })
}

/** A log line's place and its text, which is untrusted and only ever a text node. */
export function LogLineText({ line }: { readonly line: EventLine['source'] }) {
  const { replay } = useMessages()
  if (!line) return <p className="log-line">{replay.noLine}</p>
  return (
    <p className="log-line">
      <bdi>{replay.line(showControls(line.file), line.number)}</bdi>{' '}
      <samp translate="no" dir="ltr">
        {showControls(line.text, '\t')}
      </samp>
    </p>
  )
}
