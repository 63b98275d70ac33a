/** The side panel of an incident: its findings, or its events with the selected member. */
import type { SessionProps } from '../../../../session/session.ts'
import { Choices } from '../../../../ui/controls/choices.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { EventLog } from '../../../../views/events/event-log.tsx'
import { IncidentPanel } from '../incident-panel.tsx'
import '../../../../views/panel/panel-head.css'
import './member-details.css'
import { drawnBelief, eventTime, fullName } from '../../../../model/logged/text.ts'
import { useLive } from '../../../../model/use-run.ts'
import { beliefName } from '../../../../sim/core/members/belief.ts'
import { RoundButton } from '../../../../ui/controls/round-button.tsx'
import { BeliefMark } from '../../../../views/legend/belief-mark.tsx'
import { type ReplayProps, useReplay } from './use-replay.ts'

const PANELS = ['findings', 'events'] as const

export function ReplayPanel({ run, replay }: SessionProps & ReplayProps) {
  const { panel: words } = useMessages().replay
  const panel = useReplay(replay, (state) => state.panel)
  return (
    <>
      <Choices
        className="replay-panels"
        aria-label={words.label}
        options={PANELS}
        value={panel}
        labelOf={(each) => words[each]}
        change={replay.showPanel}
      />
      <div hidden={panel !== 'findings'}>
        <IncidentPanel replay={replay} />
      </div>
      {panel === 'events' && <ReplayEvents run={run} replay={replay} />}
    </>
  )
}

/** A lesson shows this below its question, without the findings that would answer it. */
export function ReplayEvents({ run, replay }: SessionProps & ReplayProps) {
  const { panel } = useMessages().replay
  return (
    <>
      <MemberDetails run={run} replay={replay} />
      <section className="event-log" data-hold aria-label={panel.events}>
        <EventLog run={run} />
      </section>
    </>
  )
}

const MAX_OBSERVERS = 8

/** The selected member of an incident: its full name, and what each log last said about it. */
function MemberDetails({ run, replay }: SessionProps & ReplayProps) {
  const { member: words, beliefs, states } = useMessages().replay
  const { frame, incident, order, shortNames } = useLive(run).replay ?? replay
  const member = useReplay(replay, (state) => state.selected)
  if (member === null) return null
  const others = order.filter((each) => each !== member && frame.isObserver(each))
  // Of many logs, those that have mentioned the member come first.
  const rank = (observer: number): number => (frame.evidence(observer, member) === null ? 1 : 0)
  if (others.length > MAX_OBSERVERS) others.sort((a, b) => rank(a) - rank(b))
  const log = frame.isObserver(member) ? words.wroteLog : words.noLog
  return (
    <section className="logged-member" data-hold>
      <div className="panel-head">
        <h2>
          <bdi>{fullName(replay, member)}</bdi>
        </h2>
        <RoundButton icon="close" label={words.deselect} onClick={() => replay.select(null)} />
      </div>
      <p className="note">
        {words.state(states[replay.states.get(member) ?? 'unknown'])}{' '}
        {incident.members[member]?.unnamed ? words.unnamed : log}
      </p>
      {others.length > 0 && <h3>{words.others}</h3>}
      <ul>
        {others.slice(0, MAX_OBSERVERS).map((observer) => {
          const belief = frame.belief(observer, member)
          const event = incident.events[frame.evidence(observer, member) ?? -1]
          return (
            <li key={observer}>
              <span className="what" title={fullName(replay, observer)}>
                {shortNames[observer]}
              </span>
              <span>
                <BeliefMark belief={beliefName(drawnBelief(belief))} /> {beliefs[belief ?? 'unknown']}
              </span>
              <span className="when">{event && eventTime(replay, event)}</span>
            </li>
          )
        })}
      </ul>
      {others.length > MAX_OBSERVERS && <p className="note">{words.more(others.length - MAX_OBSERVERS)}</p>}
    </section>
  )
}
