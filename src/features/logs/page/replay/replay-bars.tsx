/** What an open incident shows in the header, below the views and in the playback controls. */
import './replay.css'
import { usePage } from '../../../../app/page.ts'
import { TransportBar } from '../../../../app/playground/transport/transport.tsx'
import { signOf } from '../../../../model/logged/events.ts'
import { describeEvent, loggedClock } from '../../../../model/logged/text.ts'
import type { SessionProps } from '../../../../session/session.ts'
import { Announcement } from '../../../../ui/announcement.tsx'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { Icon } from '../../../../ui/icon.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { EventMark, LogLineText } from '../../../../views/events/event-row.tsx'
import { Timeline } from '../../../../views/timeline/timeline.tsx'
import { ReplayLegend } from './replay-legend.tsx'
import { type ReplayProps, useReplay } from './use-replay.ts'

type PartProps = SessionProps & ReplayProps

/** In place of the settings. A lesson has its own way out. */
export function ReplayHeader({ run, replay }: PartProps) {
  const page = usePage()
  const t = useMessages().replay
  const isLesson = useStore(page.route, ({ lesson }) => lesson !== null)
  return (
    <div className="replay-header">
      <span title={t.readOnly}>
        <Icon name="list" /> {t.heading(replay.frame.observers.length)}
      </span>
      {!isLesson && (
        <button type="button" title={t.closeTitle} onClick={() => void run.closeIncident()}>
          {t.close}
        </button>
      )}
    </div>
  )
}

/** Below every view: the current event with its log line, and the legend. */
export function ReplayFoot({ run, replay }: PartProps) {
  const t = useMessages()
  const event = useReplay(replay, () => replay.current)
  const count = useReplay(replay, (state) => state.count)
  const playing = useReplay(replay, (state) => state.playing)
  return (
    <>
      <div className="current-event" data-hold>
        <p className="what" aria-live={playing ? 'off' : 'polite'}>
          {event && <EventMark sign={signOf(event)} />}{' '}
          <Announcement serial={count}>
            {event ? describeEvent(replay, event, t) : t.replay.start}
          </Announcement>
        </p>
        {event && <LogLineText line={event.line} />}
      </div>
      <div className="stage-foot">
        <ReplayLegend run={run} replay={replay} />
      </div>
    </>
  )
}

/** The playback controls of an incident, which steps by events and shows wall-clock time. */
export function ReplayTransport({ run, replay }: PartProps) {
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
    <div className="position" data-hold>
      <b>{time}</b> <span>{replay.incident.unzoned ? date : `${date} ${zone()}`}</span>
    </div>
  )
}
