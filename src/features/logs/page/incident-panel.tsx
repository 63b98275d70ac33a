/** The summary of imported logs, their outages, and the findings with their evidence. */
import './incident-panel.css'
import { useMemo, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { type Incident, isLoggedBelief, type LoggedEvent } from '../../../sim/trace/incident.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeNames } from '../../../views/events/event-row.tsx'
import { createDescriber, type Note } from '../describe.ts'
import { diagnose } from '../findings/findings.ts'
import { ImportSummary } from './import-summary.tsx'
import { importOf } from './imported-logs.ts'
import { OutageTable } from './outage-table.tsx'
import { OtherLines } from './quoted-lines.tsx'
import { LoggedEventItem } from './replay/event-item.tsx'
import type { ReplayProps } from './replay/use-replay.ts'
import { SimulateButton } from './simulate-button.tsx'

/** How many findings are listed at a time. */
const FINDINGS_PAGE = 10

export function IncidentPanel({ replay }: ReplayProps) {
  const page = usePage()
  const t = useMessages()
  const { logs } = t
  const { incident, shortNames } = replay
  const { outages, findings } = useMemo(
    () => importOf(page, incident) ?? diagnose(incident),
    [page, incident],
  )
  const describe = useMemo(
    () => createDescriber(incident, t, (member) => shortNames[member] ?? ''),
    [incident, t, shortNames],
  )
  const notes = useMemo(() => describe.notes(findings), [describe, findings])
  const advice = useMemo(() => describe.advice(findings), [describe, findings])
  const [shown, setShown] = useState(FINDINGS_PAGE)
  return (
    <div className="incident-panel">
      <ImportSummary replay={replay} />
      <OutageTable replay={replay} describe={describe} outages={outages} />
      {outages.length === 0 && !notes.some(({ occasion }) => occasion) ? (
        <OtherLines incident={incident} isOpen />
      ) : (
        <OtherLines incident={incident} occasion="untimed" isOpen={false} />
      )}
      {advice && (
        <p className="hint finding-advice">
          <WholeNames text={advice} />
        </p>
      )}
      {notes.length > 0 && (
        <section aria-label={logs.findings}>
          <h2>{logs.findings}</h2>
          <ol>
            {notes.slice(0, shown).map((note) => (
              <NoteCard
                key={`${note.title} ${note.evidence[0]}`}
                replay={replay}
                note={note}
                showsQuotes={outages.length === 0}
              />
            ))}
          </ol>
          {shown < notes.length && (
            <button type="button" className="quiet" onClick={() => setShown(shown + FINDINGS_PAGE)}>
              {logs.showMore(notes.length - shown)}
            </button>
          )}
        </section>
      )}
    </div>
  )
}

/** How many events of the evidence are listed at a time. */
const PAGE = 20

interface NoteProps extends ReplayProps {
  readonly note: Note
  readonly showsQuotes: boolean
}

function NoteCard({ replay, note, showsQuotes }: NoteProps) {
  const t = useMessages()
  const { incident } = replay
  const { title, text, finding, occasion } = note
  const evidence = useMemo(() => withoutRepeats(incident, note.evidence), [incident, note])
  const [shown, setShown] = useState(0)
  return (
    <li className="finding">
      <h3>
        <WholeNames text={title} />
      </h3>
      <p className="hint">
        <WholeNames text={text} />
      </p>
      <details onToggle={({ currentTarget }) => setShown(currentTarget.open ? PAGE : 0)}>
        <summary>{t.logs.evidence(evidence.length)}</summary>
        <ol>
          {evidence.slice(0, shown).map((index) => (
            <LoggedEventItem key={index} replay={replay} index={index} />
          ))}
        </ol>
        {shown < evidence.length && (
          <button type="button" className="quiet" onClick={() => setShown(shown + PAGE)}>
            {t.logs.showMore(evidence.length - shown)}
          </button>
        )}
      </details>
      {occasion && <OtherLines incident={incident} occasion={occasion} isOpen={showsQuotes} />}
      {finding && <SimulateButton replay={replay} hypothesis={finding} title={title} />}
    </li>
  )
}

/** Two lines about one failure can fall on either side of a full second. */
const SAME_FAILURE_MS = 1000

/** memberlist and Serf each log the same failure. Keeps the first of the two lines. */
export function withoutRepeats({ events }: Incident, evidence: readonly number[]): number[] {
  const latest = new Map<string, LoggedEvent>()
  return evidence.filter((index) => {
    const event = events[index] as LoggedEvent
    const pair = `${event.observer} ${event.subject}`
    const before = latest.get(pair)
    const isRepeat =
      event.kind === 'dead' &&
      before?.kind === 'dead' &&
      Math.abs(event.timeMs - before.timeMs) <= SAME_FAILURE_MS
    if (!isRepeat && isLoggedBelief(event.kind)) latest.set(pair, event)
    return !isRepeat
  })
}
