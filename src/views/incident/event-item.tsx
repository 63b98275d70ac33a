/** A logged event as an entry of a list, and the log line behind it. */
import './events.css'
import { memo } from 'react'
import { isLoggedBelief, type LoggedEvent } from '../../sim/trace/incident.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { beliefName } from '../beliefs.ts'
import { BeliefMark } from '../legend/belief-mark.tsx'
import { describeEvent, drawnBelief, eventTime } from './describe.ts'
import { type ReplayProps, useReplay } from './use-replay.ts'

interface EventProps {
  readonly event: LoggedEvent
}

interface ItemProps extends ReplayProps {
  /** The event's index in the incident. */
  readonly index: number
}

/** A list item that moves the cursor to its event. The current event shows its log line. */
export const LoggedEventItem = memo(function LoggedEventItem({ replay, index }: ItemProps) {
  const t = useMessages()
  const tense = useReplay(replay, ({ count }) => Math.sign(index - (count - 1)))
  const event = replay.incident.events[index]
  if (!event) return null
  return (
    <li className={tense > 0 ? 'logged-event later' : 'logged-event'}>
      <button
        type="button"
        className="bare"
        aria-current={tense === 0}
        onClick={() => replay.showEvent(index)}
      >
        <EventMark event={event} />
        <span className="what">
          <WholeNames text={describeEvent(replay, event, t)} />
        </span>
        <span className="when">{eventTime(replay, event)}</span>
      </button>
      {tense === 0 && <LogLineText event={event} />}
    </li>
  )
})

/** With the punctuation after it, which must not start a line. */
const HYPHENATED = /([\w.…]+(?:-[\w.…]+)+[,:;，。、：]?)/

/** A sentence that does not wrap at the hyphen of a name such as web-2. */
export function WholeNames({ text }: { readonly text: string }) {
  return text.split(HYPHENATED).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no state.
      <span key={at} className="whole-name">
        {part}
      </span>
    ),
  )
}

export function EventMark({ event: { kind } }: EventProps) {
  if (isLoggedBelief(kind)) return <BeliefMark belief={beliefName(drawnBelief(kind))} />
  if (kind === 'started') return <Icon name="plus" />
  return <Icon name={kind === 'stopped' ? 'leave' : 'warning'} />
}

/** The line's place and its text, which is untrusted and only ever a text node. */
export function LogLineText({ event: { line } }: EventProps) {
  const { replay } = useMessages()
  if (!line) return <p className="log-line">{replay.noLine}</p>
  return (
    <p className="log-line">
      <bdi>{replay.line(line.file, line.number)}</bdi>{' '}
      <samp translate="no" dir="ltr">
        {line.text}
      </samp>
    </p>
  )
}
