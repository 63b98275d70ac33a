/** The side panel of an incident: its findings, or its events with the selected member. */
import type { SessionProps } from '../../../session/session.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { EventLog } from '../../../views/events/event-log.tsx'
import { IncidentPanel } from '../logs/incident-panel.tsx'
import { MemberDetails } from './member-details.tsx'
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
        <IncidentPanel run={run} />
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
      <section className="event-log" aria-label={panel.events}>
        <EventLog run={run} />
      </section>
    </>
  )
}
