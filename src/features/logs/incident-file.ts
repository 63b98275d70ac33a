/** The incident file: what was read from a real cluster's logs, to replay it elsewhere without them. */

import { type Field, fieldsOf, itemsOf, reject, required } from '../../formats/field.ts'
import { cleanSwitch, readChoice, readVersion, readWhole } from '../../formats/values.ts'
import { MAX_FILE_LENGTH } from '../../session/share/file.ts'
import { abbreviateValue, err, ok, type Result } from '../../sim/core/result.ts'
import {
  type Incident,
  isLoggedBelief,
  LOGGED_BELIEFS,
  LOGGED_DETAILS,
  LOGGED_SIGNALS,
  LOGGED_SYSTEMS,
  type LoggedEvent,
  type LoggedMember,
  type LogLine,
} from '../../sim/trace/incident.ts'

export const INCIDENT_KEYS = ['version', 'system', 'undated', 'members', 'events', 'facts'] as const
export const MEMBER_KEYS = [
  'name',
  'unnamed',
  'labelled',
  'merged',
  'quiet',
  'logStartMs',
  'logEndMs',
] as const
export const LOGGED_EVENT_KEYS = [
  'time',
  'kind',
  'observer',
  'subject',
  'accuser',
  'durationMs',
  'detail',
  'process',
  'line',
] as const
export const LINE_KEYS = ['file', 'number', 'text'] as const
export const LOGGED_KINDS = [...LOGGED_BELIEFS, ...LOGGED_SIGNALS]

export const MAX_INCIDENT_MEMBERS = 2000
export const MAX_INCIDENT_EVENTS = 200_000
export const MAX_NAME_LENGTH = 1000
export const MAX_LINE_LENGTH = 100_000

/** ISO 8601. If no time has a zone, they are as logged. Otherwise a time without one is in UTC. */
export const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(\.\d{1,9})?(Z|[+-]\d\d:?\d\d)?$/

/** Returns the file's text, with one event per line, or an error if the reader would refuse it. */
export function writeIncident({ system, undated, unzoned, members, events }: Incident): Result<string> {
  const tooLong = err('too-long-for-file', { maximum: MAX_FILE_LENGTH })
  if (events.length > MAX_INCIDENT_EVENTS) return tooLong
  const list = (items: readonly object[]): string =>
    `[${items.map((item) => `\n    ${JSON.stringify(item)}`).join(',')}\n  ]`
  const text = `{\n  "version": 1,\n  "system": "${system}",${undated ? '\n  "undated": true,' : ''}\n  "members": ${list(members)},\n  "events": ${list(writtenEvents(events, unzoned))}\n}\n`
  return text.length > MAX_FILE_LENGTH ? tooLong : ok(text)
}

/** Returns events as the file has them. */
export function writtenEvents(events: readonly LoggedEvent[], unzoned = false): object[] {
  return events.map(({ timeMs, ...rest }) => {
    const time = new Date(timeMs).toISOString()
    return { time: unzoned ? time.slice(0, -1) : time, ...rest }
  })
}

export function readWrittenIncident(field: Field): Incident {
  const fields = fieldsOf(field, INCIDENT_KEYS, { isOpen: true })
  readVersion(fields.version)
  const system = readChoice(required(fields.system), LOGGED_SYSTEMS)
  const members = itemsOf(fields.members, 1, MAX_INCIDENT_MEMBERS).map(readMember)
  const main = itemsOf(fields.events, 1, MAX_INCIDENT_EVENTS)
  // Stored files may hold some of their events under this key.
  const facts = isGiven(fields.facts) ? itemsOf(fields.facts, 0, MAX_INCIDENT_EVENTS - main.length) : []
  const events = [...main, ...facts].map((item) => readEvent(item, members.length))
  const undated = readFlag(fields.undated)
  const unzoned = ![...main, ...facts].some(hasZone)
  return {
    system,
    ...(undated && { undated }),
    ...(unzoned && { unzoned }),
    members,
    events: events.sort((one, other) => one.timeMs - other.timeMs),
  }
}

function readMember(field: Field): LoggedMember {
  const fields = fieldsOf(field, MEMBER_KEYS)
  const name = readText(fields.name, MAX_NAME_LENGTH)
  if (name.trim() === '') reject(fields.name, 'missing-key')
  const flags = [fields.unnamed, fields.labelled, fields.merged, fields.quiet]
  const [unnamed, labelled, merged, quiet] = flags.map(readFlag)
  const period = {
    ...(isGiven(fields.logStartMs) && { logStartMs: readMs(fields.logStartMs) }),
    ...(isGiven(fields.logEndMs) && { logEndMs: readMs(fields.logEndMs) }),
  }
  if (unnamed) return { name, unnamed, ...(merged && { merged }), ...period }
  return { name, ...(labelled && { labelled }), ...(quiet && { quiet }), ...period }
}

function readEvent(field: Field, members: number): LoggedEvent {
  const { time, kind, observer, subject, accuser, durationMs, detail, process, line } = fieldsOf(
    field,
    LOGGED_EVENT_KEYS,
  )
  const readIndex = (member: Field): number => readWhole(member, { minimum: 0, maximum: members - 1 })
  const event = {
    timeMs: readTime(time),
    kind: readChoice(required(kind), LOGGED_KINDS),
    observer: readIndex(observer),
    subject: isGiven(subject) ? readIndex(subject) : null,
    ...(isGiven(accuser) && { accuser: readIndex(accuser) }),
    ...(isGiven(durationMs) && { durationMs: readMs(durationMs) }),
    ...(isGiven(detail) && { detail: readChoice(detail, LOGGED_DETAILS) }),
    ...(isGiven(process) && { process: readWhole(process, { minimum: 1, maximum: MAX_INCIDENT_EVENTS }) }),
    ...(isGiven(line) && { line: readLine(line) }),
  }
  return event.subject === null && isLoggedBelief(event.kind) ? reject(subject, 'missing-key') : event
}

function readFlag(field: Field): boolean {
  const isOn = cleanSwitch(field.value ?? false)
  return typeof isOn === 'boolean' ? isOn : reject(field, 'not-a-switch')
}

function readMs(field: Field): number {
  return readWhole(field, { unit: 'ms', minimum: 0, maximum: Number.MAX_SAFE_INTEGER })
}

function readLine(field: Field): LogLine {
  const { file, number, text } = fieldsOf(field, LINE_KEYS)
  return {
    file: readText(file, MAX_NAME_LENGTH),
    number: readWhole(number, { minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
    text: readText(text, MAX_LINE_LENGTH),
  }
}

function readTime(field: Field): number {
  const { value } = required(field)
  const [, day, clock, fraction = '.', zone = 'Z'] =
    TIME.exec(typeof value === 'string' ? value.trim() : '') ?? []
  const timeMs = Date.parse(
    `${day}T${clock}${fraction.padEnd(4, '0').slice(0, 4)}${zone.replace(/(\d\d)(\d\d)/, '$1:$2')}`,
  )
  // Date.parse rolls 30 February over into March.
  const isValid =
    day !== undefined && timeMs >= 0 && new Date(`${day}T00:00:00Z`).toISOString().startsWith(day)
  return isValid ? timeMs : reject(field, 'not-a-time', { value: abbreviateValue(value) })
}

/** Takes an event that `readEvent` has accepted. */
function hasZone({ value }: Field): boolean {
  return TIME.exec((value as { time: string }).time.trim())?.[4] !== undefined
}

function readText(field: Field, maximum: number): string {
  const { value } = required(field)
  if (typeof value !== 'string') return reject(field, 'not-a-text')
  return value.length > maximum ? reject(field, 'text-too-long', { maximum }) : value
}

function isGiven({ value }: Field): boolean {
  return value !== undefined && value !== null
}
