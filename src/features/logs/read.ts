/**
 * Reads log files into events. This is the first of three steps: `buildIncident` (incident.ts) then matches names to
 * members, and `diagnose` (findings.ts) finds the outages.
 *
 * Each file is streamed through lines.ts, table.ts, entries.ts and parse.ts, and only its membership lines and a
 * sample of the others are kept. So memory grows with the events, not with the text.
 * attribute.ts then works out who wrote each line.
 */

import { groupBy } from '../../sim/core/lists.ts'
import { isLoggedBelief, type LoggedSystem, type LogLine } from '../../sim/trace/incident.ts'
import { LogError, type LogLimits, type LogRefusal, PAGE_LIMITS, skippedFiles } from './errors.ts'
import { bestQuotes, type Quote } from './findings/quotes.ts'
import { attribute, type LogEvent } from './members/attribute.ts'
import { type NamedWriter, namesInFileName } from './members/identify.ts'
import { withOwnRefutations } from './members/own-refutations.ts'
import { logsAmong } from './members/rotation.ts'
import { withoutFalsePauses } from './parsing/cassandra-pauses.ts'
import { isFact } from './parsing/messages.ts'
import { createLineSampler, type OtherLine } from './parsing/other-lines.ts'
import { type LogRecord, mayHaveMessage } from './parsing/parse.ts'
import { mostSpecific, productOf, systemOf } from './parsing/systems.ts'
import { createTableReader } from './parsing/table.ts'
import { createKeyMasker } from './text/credentials.ts'
import { isCutOff } from './text/cut-lines.ts'
import { createEntryReader, type Entry, isLogLine } from './text/entries.ts'
import { isStream, writersOfStreams } from './text/labels.ts'
import { detach, type LogFile, MAX_STORED_LINE_LENGTH, readLines, storedLine } from './text/lines.ts'
import { createRedactor } from './text/redact.ts'
import { filterForRecordsIn, type OpenName, wrappedAmong } from './text/unreadable.ts'
import { createActivityReader, type Stamp } from './time/activity.ts'
import type { ClockStep } from './time/clock-steps.ts'
import { type DatedFile, type UndecidedDates, withDateOrder } from './time/date-order.ts'
import { withLocalTimesInUtc } from './time/local-times.ts'
import { type DateOrder, dateOrderIn } from './time/time.ts'
import type { Zones } from './time/zones.ts'

export type { LogFile } from './text/lines.ts'

export interface FileSummary {
  /** Unique among the files. */
  readonly name: string
  /** A JSON record counts as one line, however it is printed. */
  readonly lines: number
  readonly usedLines: number
  /** It has no log line. It may be a configuration or a key, so nothing from it is quoted. */
  readonly isSkipped?: true
  /** Lines about membership that had to be ignored because they have no time. */
  readonly untimedLines: number
  /** The system that wrote the file. If no line was used, the user is told which log level that system needs. */
  readonly system?: LoggedSystem
  /** Whether its start names Valkey, whose membership lines can be the same as Redis's. */
  readonly namesValkey?: boolean
  /** The newest file of its log, if that was rotated. */
  readonly newestFile?: string
  /** The first line whose time is earlier than that of the same writer's previous line. */
  readonly clockStep?: ClockStep
}

/** The result of reading. It is plain data, so that a worker can post it. */
export interface Logs {
  readonly files: readonly FileSummary[]
  /** File by file, oldest first. */
  readonly events: readonly LogEvent[]
  /** The writers that name themselves, even if they log no event. */
  readonly writers: readonly NamedWriter[]
  /** The first and the last lines of the files, whether or not they are about members. */
  readonly edges: readonly (Stamp & { readonly file: string })[]
  /** A sample of the lines that are not about membership. */
  readonly others: readonly OtherLine[]
  /** Set if no line of some file shows in which order its dates give the day, the month and the year. */
  readonly assumedDateOrder?: DateOrder
  /** These three are what doubts.ts needs to know of the lines. */
  readonly undecidedDates?: UndecidedDates
  readonly unorderedLine?: LogLine
  readonly untimed: readonly Pick<LogRecord, 'kind' | 'subject' | 'line'>[]
}

export interface Refused {
  readonly ok: false
  readonly error: LogRefusal
  /** If no line is about membership, a few of the others. */
  readonly quotes?: readonly Quote[]
}

export type LogsResult = { readonly ok: true; readonly value: Logs } | Refused

/** A file's system is recognised from its membership lines, or else from this many lines at its start. */
const SNIFFED_LINES = 500
const MAX_UNTIMED_KEPT = 1000
/** This much of the next line is searched for the rest of a name. */
const MAX_NAME_REST = 100
const PROGRESS_STEP_BYTES = 1 << 20

/** Rejects only if a file's stream fails. */
export async function readLogs(
  files: readonly LogFile[],
  onProgress?: (readBytes: number, totalBytes: number) => void,
  limits: LogLimits = PAGE_LIMITS,
  dateOrder?: DateOrder,
  zones: Zones = new Map(),
): Promise<LogsResult> {
  const totalBytes = files.reduce((sum, { size }) => sum + size, 0)
  const members = new Set<string>()
  const reconnected = new Set<string>()
  const knownNames = new Map<string, string>()
  const intern = createInterner(knownNames)
  const summaries: FileSummary[] = []
  const dated: (Omit<DatedFile, 'others'> & { readonly name: string })[] = []
  const untimed: Logs['untimed'][number][] = []
  const openNames: OpenName[] = []
  const sampler = createLineSampler()
  const writers = new Map<string, NamedWriter>()
  let [readBytes, reportedBytes, unpackedBytes, recordCount, reconnectCount] = [0, 0, 0, 0, 0]

  function check(
    code: 'too-large' | 'too-many-members' | 'too-many-events',
    count: number,
    maximum: number,
  ): void {
    if (count > maximum) throw new LogError({ code, maximum })
  }

  async function readFile(file: LogFile, name: string): Promise<void> {
    const otherFiles = files.filter((other) => other !== file).map((other) => other.name)
    const own: LogRecord[] = []
    const [used, sniffed] = [new Set<LoggedSystem | undefined>(), new Set<LoggedSystem | undefined>()]
    const orders = new Set<DateOrder>()
    const activity = createActivityReader()
    const maskKeys = createKeyMasker(mayHaveMessage)
    let [lineNumber, lines, usedLines, untimedLines] = [0, 0, 0, 0]
    let hasLogLine = false

    function addEntry({ statements, heading, section, number, lineCount, text, below }: Entry): void {
      const [{ time, kind, detail, subject }] = statements as [LogRecord]
      // Serf repeats its reconnects for days. They rarely give an event, so they must not get a log refused.
      const isReconnect = detail === 'already-dead'
      if (isReconnect && ++reconnectCount > limits.events) return
      if (time === null && !isFact(kind)) {
        untimedLines += lineCount
        if (isLoggedBelief(kind) && !isReconnect && untimed.length < MAX_UNTIMED_KEPT)
          untimed.push({
            kind,
            subject: intern(subject),
            line: { file: name, number, text: storedLine(text) },
          })
        return
      }
      if (time?.hasUnreadDate) throw new LogError({ code: 'unread-date', file: name, line: number })
      usedLines += lineCount
      sampler.markEvent()
      const line = { file: name, number, text: storedLine(text) }
      for (const statement of statements) {
        const { label = heading, self, subject, accuser, alias, pid, system } = statement
        // Every byte of a code page reads as U+FFFD, so different members could get the same name.
        if ([self, subject, accuser].some((member) => member?.includes('\ufffd')))
          throw new LogError({ code: 'garbled-name', file: name, line: number })
        for (const cut of [self, subject, accuser])
          if (cut && below && text.endsWith(cut))
            openNames.push({ name: cut, continued: cut + below.slice(0, MAX_NAME_REST), line })
        const names = {
          label: intern(label),
          self: intern(self),
          subject: intern(subject),
          accuser: intern(accuser),
          alias: intern(alias),
          own: intern(statement.own),
          pid: intern(pid),
        }
        own.push(Object.assign(statement, names, { line, section }))
        used.add(system)
        if (names.self !== undefined && !writers.has(names.self))
          writers.set(names.self, { name: names.self, file: name, label: names.label, otherFiles })
        const counted = isReconnect ? reconnected : members
        // A label usually repeats a member's name, so it counts towards the limit only if the writer has no name.
        for (const one of [names.self ?? names.label, names.subject, names.accuser])
          if (one !== undefined) counted.add(one)
        check('too-many-members', members.size, limits.members)
        if (!isReconnect) check('too-many-events', ++recordCount, limits.events)
      }
    }

    sampler.startFile(name)
    const entries = createEntryReader(addEntry, activity.push, sampler.push)
    const table = createTableReader((text, host) => {
      hasLogLine ||= isLogLine(text)
      entries.push(text, host)
    })
    await readLines(file, limits, {
      onLine(text, isPadding) {
        lineNumber++
        if (isCutOff(text)) throw new LogError({ code: 'cut-line', file: name, line: lineNumber })
        const filter = filterForRecordsIn(text)
        if (filter) throw new LogError({ code: 'nested-records', file: name, line: lineNumber, filter })
        if (!isPadding && ++lines <= SNIFFED_LINES)
          sniffed.add(systemOf(text.slice(0, MAX_STORED_LINE_LENGTH)))
        const order = dateOrderIn(text)
        if (order) orders.add(order)
        table.push(maskKeys(text))
      },
      onRead(bytes) {
        readBytes += bytes
        if (readBytes - reportedBytes < PROGRESS_STEP_BYTES) return
        reportedBytes = readBytes
        onProgress?.(readBytes, totalBytes)
      },
      onUnpacked(bytes) {
        unpackedBytes += bytes
        check('too-large', unpackedBytes, limits.bytes)
      },
    })
    table.end()
    entries.end()
    const edges = activity.end().map(({ time, label }) => ({ time, label: intern(label) }))
    const isSkipped = lines > 0 && !hasLogLine && usedLines + untimedLines === 0
    dated.push({ name, records: own, edges: isSkipped ? [] : edges, orders })
    summaries.push({
      name,
      lines,
      usedLines,
      ...(isSkipped && { isSkipped }),
      untimedLines,
      system: isSkipped ? undefined : (mostSpecific(used) ?? mostSpecific(sniffed)),
      ...(sniffed.has('valkey') && { namesValkey: true }),
    })
  }

  try {
    check('too-large', totalBytes, limits.bytes)
    for (const file of files) await readFile(file, uniqueName(file.name, summaries))
  } catch (error) {
    if (error instanceof LogError) return { ok: false, error: error.refusal }
    throw error
  }
  const wrapped = wrappedAmong(openNames, members)?.line
  if (wrapped) return { ok: false, error: { code: 'wrapped-line', file: wrapped.file, line: wrapped.number } }
  const hasRoom = new Set([...members, ...reconnected]).size <= limits.members
  const isKept = ({ detail }: LogRecord): boolean => hasRoom || detail !== 'already-dead'
  const sampled = groupBy(sampler.end(), ({ line }) => line.file)
  const withOthers = dated.map((file, index) => ({
    ...file,
    records: file.records.filter(isKept),
    others: summaries[index]?.isSkipped ? [] : (sampled.get(file.name) ?? []),
  }))
  const { ordered: asWritten, assumed, undecided } = withDateOrder(withOthers, dateOrder, zones)
  const ordered = withLocalTimesInUtc(asWritten).map(withoutFalsePauses)
  const streamsOf = (key: 'records' | 'edges' | 'others'): string[] =>
    ordered.flatMap((file) => file[key].map(({ label }) => label)).filter(isStream)
  const streamWriters = writersOfStreams(streamsOf('records'), [
    ...streamsOf('edges'),
    ...streamsOf('others'),
  ])
  const withWriter = <T extends { readonly label?: string }>(item: T): T =>
    isStream(item.label) ? { ...item, label: streamWriters.get(item.label) } : item
  const labelled = ordered.map(({ records }) =>
    records.map((record) => (isStream(record.label) ? { ...withWriter(record), isExported: true } : record)),
  )
  const logs = logsAmong(
    withOwnRefutations(labelled).map((records, index) => {
      const { name, system } = summaries[index] as FileSummary
      return { name, system, records, edges: (ordered[index] as DatedFile).edges }
    }),
  )
  const newestFiles = new Map(
    logs.flatMap((log) => log.slice(0, -1).map(({ name }) => [name, log.at(-1)?.name])),
  )
  const byFile = attribute(logs)
  const attributed = summaries.flatMap(({ name }) => byFile.get(name) ?? [])
  const events = attributed.flatMap((file) => file.events)
  const edges = summaries.flatMap(({ name }, index) =>
    (ordered[index] as DatedFile).edges.map((edge) => ({ ...withWriter(edge), file: name })),
  )
  const whole = {
    files: summaries.map((summary, index) => ({
      ...summary,
      newestFile: newestFiles.get(summary.name),
      clockStep: attributed[index]?.clockStep,
    })),
    events,
    edges,
    others: ordered.flatMap(({ others }) => others.map(withWriter)),
    writers: [...writers.values()].map(withWriter),
    assumedDateOrder: assumed,
    undecidedDates: undecided,
    unorderedLine: attributed.find(({ unordered }) => unordered)?.unordered,
    untimed,
  }
  const value = redacted(whole, knownNames.keys())
  // A healthy Redis node also logs that the cluster is ok, so that alone is nothing to report.
  if (events.some(({ kind }) => kind !== 'cluster-up')) return { ok: true, value }
  const lines = summaries.reduce((sum, { untimedLines }) => sum + untimedLines, 0)
  const system = mostSpecific(summaries.map((file) => file.system && productOf(file.system, [file])))
  if (lines > 0) return { ok: false, error: { code: 'no-times', lines } }
  const error = { code: 'no-events', system, skipped: skippedFiles(summaries) } as const
  return { ok: false, error, quotes: bestQuotes(value.others) }
}

/** Every line that is shown, printed or saved passes through here. It comes last, because it needs all the names. */
function redacted(logs: Logs, names: Iterable<string>): Logs {
  const { events, others, untimed, undecidedDates, unorderedLine } = logs
  const labels = [...events.map(({ observer }) => observer), ...others.map(({ label }) => label)]
  const ofFiles = logs.files.flatMap(({ name }) => namesInFileName(name))
  const redact = createRedactor(new Set([...names, ...ofFiles, ...labels.flatMap((label) => label ?? [])]))
  // The events of one line share its object, by which the reports tell that it is one line.
  const done = new Map<LogLine, LogLine>()
  function redactedLine(line: LogLine): LogLine {
    const text = redact(line.text)
    if (text === line.text) return line
    if (!done.has(line)) done.set(line, { ...line, text })
    return done.get(line) as LogLine
  }
  function withLine<T extends { readonly line: LogLine }>(item: T): T {
    const line = redactedLine(item.line)
    return line === item.line ? item : { ...item, line }
  }
  return {
    ...logs,
    events: events.map(withLine),
    others: others.map(withLine),
    untimed: untimed.map(withLine),
    undecidedDates: undecidedDates && withLine(undecidedDates),
    unorderedLine: unorderedLine && redactedLine(unorderedLine),
  }
}

/** Numbers a repeated name, since every host's file may be called consul.log. */
function uniqueName(name: string, taken: readonly FileSummary[]): string {
  const names = new Set(taken.map((file) => file.name))
  let unique = name
  for (let copy = 2; names.has(unique); copy++) unique = `${name} (${copy})`
  return unique
}

function createInterner(known: Map<string, string>): (text?: string) => string | undefined {
  return (text) => {
    if (text === undefined) return undefined
    if (!known.has(text)) {
      const copy = detach(text)
      known.set(copy, copy)
    }
    return known.get(text)
  }
}
