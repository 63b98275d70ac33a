/** What was read from the logs, the questions that they leave open, and the hosts' clocks. */
import { useEffect, useMemo, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { FilePicker } from '../../../app/playground/share/file-picker.tsx'
import { wallClock } from '../../../model/logged/text.ts'
import type { Replay } from '../../../session/incident/replay.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { Select } from '../../../ui/controls/select.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { WholeNames } from '../../../views/events/event-row.tsx'
import { NumberField } from '../../../views/fields/number-field.tsx'
import { describeInversion } from '../describe.ts'
import { skippedFiles } from '../errors.ts'
import type { Corrections, Host } from '../incident.ts'
import { unmatchedHosts } from '../members/unmatched.ts'
import { LOG_SYSTEMS, poolName } from '../parsing/systems.ts'
import type { Inversion } from '../time/inversions.ts'
import { DATE_ORDERS, type TimePart } from '../time/time.ts'
import { spellZoneOffset, ZONE_OFFSETS } from '../time/zones.ts'
import { OFFSET } from './clock-form.tsx'
import { correctImport, type ImportedLogs, importOf } from './imported-logs.ts'
import { LoggedEventItem } from './replay/event-item.tsx'

const MAX_INVERSIONS = 3
/** No zone has this offset. */
const NO_ZONE = -1

interface PartProps {
  readonly replay: Replay
  readonly imported: ImportedLogs
  /** Applies a correction. Pass only the entries that change. */
  correct(change: Corrections): void
}

export function ImportSummary({ replay }: { readonly replay: Replay }) {
  const page = usePage()
  const { logs, replay: words } = useMessages()
  const { system, members, events, unzoned } = replay.incident
  const imported = importOf(page, replay.incident)
  const hosts = imported?.summary.hosts.length ?? new Set(events.map(({ observer }) => observer)).size
  const unmatched = useMemo(() => unmatchedHosts(replay.incident), [replay])
  const parts = imported && {
    replay,
    imported,
    correct: (change: Corrections) => void correctImport(page, imported.source, change),
  }
  return (
    <section className="import-summary" aria-label={logs.summary}>
      <h2>{logs.title(poolName(system, imported?.files), unmatched.fewestMembers, members.length, hosts)}</h2>
      <p className="hint figure">{`${spanOf(replay.incident)} ${words.transport.zone(unzoned)}`}</p>
      <p className="hint">
        {imported && !imported.source.saved
          ? logs.lines(imported.summary.usedLines, imported.summary.ignoredLines)
          : logs.events(events.length)}
      </p>
      {parts && (
        <>
          <FileNotes {...parts} />
          <Questions {...parts} />
          <LabelQuestions unmatched={unmatched.labels} {...parts} />
          {parts.imported.summary.inversions.slice(0, MAX_INVERSIONS).map((inversion) => (
            <InversionNote key={inversion.effect} inversion={inversion} replay={parts.replay} />
          ))}
          <Hosts {...parts} />
        </>
      )}
    </section>
  )
}

/** Formats the period of the logs. The end has a date only if it is on another day. */
function spanOf({ events, undated }: Incident): string {
  const [from, to] = [wallClock(events[0]?.timeMs ?? 0), wallClock(events.at(-1)?.timeMs ?? 0)]
  const dated = ({ date, time }: typeof from): string => (undated ? time : `${date}\u00a0${time}`)
  return `${dated(from)} – ${to.date === from.date ? to.time : dated(to)}`
}

/** Warns of files that gave no events, of lines without a time, and of clocks that went back. */
function FileNotes({ replay, imported }: PartProps) {
  const { logs, logFindings } = useMessages()
  const { files } = imported
  const skipped = skippedFiles(files)
  const unused = files.filter(({ usedLines, isSkipped }) => usedLines === 0 && !isSkipped)
  // No log level adds membership lines to the log of a kernel or of another program.
  const needsLevel = unused.some((file) => file.system !== undefined)
  const untimed = files.reduce((sum, { untimedLines }) => sum + untimedLines, 0)
  const { system } = replay.incident
  return (
    <>
      {skipped.length > 0 && <p className="hint">{logFindings.skipped(skipped)}</p>}
      {unused.length > 0 && (
        <p className="import-note">
          {logs.unused(
            unused.map(({ name }) => name),
            needsLevel ? LOG_SYSTEMS[system].logLevel : undefined,
          )}
        </p>
      )}
      {untimed > 0 && <p className="import-note">{logs.untimed(untimed)}</p>}
      {files.map(
        ({ name, clockStep: step }) =>
          step && (
            <p key={name} className="import-note">
              {logs.clockStep(name, step.line, step.backMs, step.addedMs)}
            </p>
          ),
      )}
    </>
  )
}

/** Asks what the logs leave open. A question stays visible once answered, so that the answer can be changed. */
function Questions({ replay, imported, correct }: PartProps) {
  const { logs, logFindings } = useMessages()
  const { summary, corrections } = imported
  const { writers = new Map<string, string>() } = corrections
  const zoneless = summary.zoneless.map(({ id }) => id)
  const zone = corrections.zones?.get(zoneless[0] ?? '')
  const unnamed = summary.hosts.filter(
    ({ id, namedBy, inferred }) =>
      (namedBy === 'none' && !inferred) || (namedBy === 'log' && writers.has(id)),
  )
  return (
    <>
      {summary.pools.length > 1 && (
        <label className="import-question">
          {logs.whichPool}
          <Select
            options={summary.pools}
            value={replay.incident.system}
            labelOf={(pool) => poolName(pool, imported.files)}
            change={(pool) => correct({ pool })}
          />
        </label>
      )}
      {summary.assumedDateOrder && (
        <label className="import-question">
          {logs.whichDateOrder}
          <Select
            options={DATE_ORDERS}
            value={summary.assumedDateOrder}
            labelOf={(order) => logs.dateOrders[order]}
            change={(dateOrder) => correct({ dateOrder })}
          />
        </label>
      )}
      {zoneless[0] !== undefined && (
        <label className="import-question">
          {logs.whichZone(logFindings.names(zoneless))}
          <Select
            options={zone === undefined ? [NO_ZONE, ...ZONE_OFFSETS] : ZONE_OFFSETS}
            value={zone ?? NO_ZONE}
            labelOf={(minutes) => (minutes === NO_ZONE ? logs.unanswered : `UTC${spellZoneOffset(minutes)}`)}
            change={(minutes) => correct({ zones: new Map(zoneless.map((name) => [name, minutes])) })}
          />
        </label>
      )}
      {unnamed.map((host) =>
        replay.incident.members[host.member]?.merged ? (
          <p key={host.id} className="import-note">
            {logFindings.merged(host.id)}
          </p>
        ) : (
          <WriterQuestion key={host.id} host={host} replay={replay} imported={imported} correct={correct} />
        ),
      )}
    </>
  )
}

/** Compose and kubectl label each line with a container, whose member may gossip under another name. What was inferred can be changed here too. */
function LabelQuestions({ unmatched, ...props }: PartProps & { readonly unmatched: readonly string[] }) {
  const { logs } = useMessages()
  const [isOpen, setOpen] = useState(false)
  const { summary, corrections } = props.imported
  const labelled = summary.hosts.filter(({ namedBy, inferred }) => namedBy === 'label' || inferred)
  const guesses = labelled.filter(({ id, inferred }) => inferred && !corrections.writers?.has(id))
  if (labelled.length === 0 && unmatched.length === 0) return null
  return (
    <div className={unmatched.length > 0 ? 'import-note import-labels' : 'import-labels'}>
      {unmatched.length > 0 && (
        <p>
          <WholeNames text={logs.unmatched(unmatched)} />
        </p>
      )}
      {guesses.length > 0 && <p className="hint">{logs.inferred(guesses.length)}</p>}
      {labelled.length > 0 && (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>{logs.match}</summary>
          {isOpen && labelled.map((host) => <WriterQuestion key={host.id} host={host} {...props} />)}
        </details>
      )}
    </div>
  )
}

function WriterQuestion({
  host,
  imported: { summary, corrections },
  correct,
}: PartProps & { readonly host: Host }) {
  const { logs } = useMessages()
  return (
    <label className="import-question">
      {host.namedBy === 'label' ? logs.whichMember(host.id) : logs.whoWrote(host.id)}
      <Select
        options={['', ...summary.mentioned]}
        value={corrections.writers?.get(host.id) ?? host.inferred ?? ''}
        labelOf={(name) => name || logs.otherHost}
        change={(name) => correct({ writers: new Map([[host.id, name]]) })}
      />
    </label>
  )
}

/** Points out an effect that was logged before its cause. */
function InversionNote({ inversion, replay }: { readonly inversion: Inversion; readonly replay: Replay }) {
  const t = useMessages()
  const { effect, cause } = inversion
  return (
    <div className="import-note">
      <p>
        <WholeNames text={describeInversion(inversion, replay.incident, t)} />
      </p>
      <ol>
        <LoggedEventItem replay={replay} index={effect} />
        <LoggedEventItem replay={replay} index={cause} />
      </ol>
    </div>
  )
}

function Hosts({ replay, imported, correct }: PartProps) {
  const page = usePage()
  const { logs, format } = useMessages()
  const { summary, corrections, source } = imported
  const [isOpen, setOpen] = useState(false)
  const missing = [...new Set(summary.hosts.flatMap((host) => host.missing))]
  const assumed = (part: TimePart): string =>
    part === 'zone' && replay.incident.unzoned ? logs.unzoned : logs.assumed[part]
  const setOffset = (id: string, ms: number): void => correct({ offsetsMs: new Map([[id, ms]]) })
  return (
    <details className="import-hosts" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{logs.hosts}</summary>
      {isOpen && (
        <>
          <table>
            <thead>
              <tr>
                <th scope="col">{logs.host}</th>
                <th scope="col">{logs.hostEvents}</th>
                <th scope="col">{logs.offset}</th>
              </tr>
            </thead>
            <tbody>
              {summary.hosts.map(({ id, member, events }) => (
                <tr key={id}>
                  <th scope="row" translate="no" title={id}>
                    {replay.shortNames[member]}
                  </th>
                  <td className="figure">{format.number(events)}</td>
                  <td>
                    <OffsetField
                      label={logs.offsetOf(replay.shortNames[member] ?? id)}
                      offsetMs={corrections.offsetsMs?.get(id) ?? 0}
                      change={(ms) => setOffset(id, ms)}
                    />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
          <p className="hint">{[logs.offsetHelp, ...missing.map(assumed)].join(' ')}</p>
          {!source.saved && (
            <FilePicker
              label={logs.add}
              pick={(more) => page.open({ kind: 'logs', files: [...source.files, ...more] })}
            />
          )}
        </>
      )}
    </details>
  )
}

interface OffsetProps {
  readonly label: string
  readonly offsetMs: number
  change(offsetMs: number): void
}

/** Applies its value on Enter or on leaving, since each change sorts all events again. */
function OffsetField({ label, offsetMs, change }: OffsetProps) {
  const [draft, setDraft] = useState(offsetMs)
  useEffect(() => setDraft(offsetMs), [offsetMs])
  const apply = (): void => {
    if (!Number.isNaN(draft) && draft !== offsetMs) change(draft)
  }
  return (
    <form
      onBlur={apply}
      onSubmit={(event) => {
        event.preventDefault()
        apply()
      }}
    >
      <NumberField aria-label={label} spec={OFFSET} value={draft} change={setDraft} />
    </form>
  )
}
