/** The playback controls of an incident, which steps by events and shows wall-clock time. */

import { loggedClock } from '../../../model/logged/text.ts'
import type { SessionProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Timeline } from '../../../views/timeline/timeline.tsx'
import { TransportBar } from '../transport/transport.tsx'
import { type ReplayProps, useReplay } from './use-replay.ts'

export function ReplayTransport({ run, replay }: SessionProps & ReplayProps) {
  const words = useMessages().replay.transport
  const isLast = useReplay(replay, ({ count }) => count === replay.incident.events.length)
  return (
    <TransportBar
      run={run}
      back={['event', words.back, words.backTitle]}
      speedLabel={words.speed}
      position={<Clock replay={replay} />}
      buttons={
        <button
          type="button"
          className="step prime next-event"
          title={words.nextTitle}
          // It keeps the focus at the last event.
          aria-disabled={isLast}
          onClick={() => replay.step(1)}
        >
          <span>{words.next}</span>
        </button>
      }
    >
      <Timeline run={run} />
    </TransportBar>
  )
}

/** It is not announced: the current event is. */
function Clock({ replay }: ReplayProps) {
  const { zone } = useMessages().replay.transport
  const { date, time } = loggedClock(
    replay,
    useReplay(replay, () => replay.timeMs),
  )
  return (
    <output className="position" aria-live="off">
      <b>{time}</b> <span>{zone(date)}</span>
    </output>
  )
}
