/** The side panel of an incident: its findings, or its events with the selected member. */
import '../../../ui/form.css'
import { useId } from 'react'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { EventLog } from '../../../views/events/event-log.tsx'
import { Legend } from '../../../views/legend/legend.tsx'
import { IncidentPanel } from '../logs/incident-panel.tsx'
import { MemberDetails } from './member-details.tsx'
import { type ReplayProps, useReplay } from './use-replay.ts'

const PANELS = ['findings', 'events'] as const

export function ReplayPanel({ run, replay }: RunProps & ReplayProps) {
  const { panel: words } = useMessages().replay
  const panel = useReplay(replay, (state) => state.panel)
  const name = useId()
  return (
    <>
      <div className="choices replay-panels" role="radiogroup" aria-label={words.label}>
        {PANELS.map((each) => (
          <label key={each}>
            <input
              type="radio"
              name={name}
              checked={panel === each}
              onChange={() => replay.showPanel(each)}
            />
            <span>{words[each]}</span>
          </label>
        ))}
      </div>
      <div hidden={panel !== 'findings'}>
        <IncidentPanel run={run} />
      </div>
      {panel === 'events' && <ReplayEvents run={run} replay={replay} />}
    </>
  )
}

/** A lesson shows this below its question, without the findings that would answer it. */
export function ReplayEvents({ run, replay }: RunProps & ReplayProps) {
  const { panel } = useMessages().replay
  return (
    <>
      <MemberDetails replay={replay} />
      <section className="event-log" aria-label={panel.events}>
        <EventLog run={run} />
      </section>
      <Legend run={run} />
    </>
  )
}
