/**
 * Unwraps a log line. An envelope is what syslog, Docker, kubectl and similar tools put around a program's own message.
 * This reads the writer's name from the envelopes, and flattens JSON and logfmt into plain text.
 */

import { MONTH } from '../time/months.ts'
import { spellEpoch, withoutZoneName } from '../time/time.ts'
import { pairsIn, streamOf } from './labels.ts'

export interface Unwrapped {
  /** The line's times, then its logger, its message and the fields that name a member. */
  readonly text: string
  /** The writer's name in the innermost envelope that has one, or the line's stream (see labels.ts). */
  readonly label?: string
  /** The text to search for the line's time, if a field gives it. Any other time is part of the message. */
  readonly times?: string
}

const LEVEL = '(?:trace|debug|info|notice|warn|warning|err|error|fatal)'
const NAME = String.raw`(?!(?:${LEVEL}|UTC|GMT)(?![\w.-])|${MONTH} |\d+(?![\w.-]))(?<label>\w[\w.@-]{0,127}(?: \d{1,3}(?=: | - ))?)`
const GREP_FILE = String.raw`(?:\./)?(?<label>[\w./-]{1,300}?)\.(?:log|txt|out)`
const ISO_TIME = String.raw`\d{4}-\d\d-\d\d[T ][\d:.,]{8,18}(?:Z|[+-][\d:]{4,5})?`
const SYSLOG_TIME = String.raw`${MONTH} {1,2}\d\d? [\d:.]{8,15}`
/** The priority that BusyBox's syslog and ScyllaDB's test clusters write after the host. */
const PRIORITY = String.raw`[a-z]{3,8}\d?\.${LEVEL}|! {0,8}${LEVEL} {1,8}\|`
/** The start of a date, of a time, or of Redis's process id. */
const STAMP = String.raw`(?:\d{4}[-/]\d\d[-/]|\d\d?[:/-]\d\d[:/-]|\d{1,9}(?::[MSCX]|:signal-handler|\]) )`
/** A label must be followed by the start of a log line, so that an ordinary word is not taken for one. */
const LINE_START = String.raw`(?=\s*(?:\[?${STAMP}|\{"|\[pod/|${MONTH} |\[?${LEVEL}\b|(?:level|ts?|time|pid|caller|logger)=))`
const WHOLE_LINE = new RegExp(`^${LINE_START}`, 'i')
const CLOCK = /\d:\d\d:\d\d/

/** The envelopes' prefixes, which can nest in any order. Those without a label are matched only to skip them. */
const PREFIXES = Object.values({
  kubectl: String.raw`\[pod/(?<label>[^/\s]{1,253})/[^\]\s]{1,253}\]`,
  syslog: String.raw`(?:<\d{1,3}>)?(?:${SYSLOG_TIME}|${ISO_TIME}) ${NAME} [\w./@-]{1,128}(?:\[\d{1,9}\])?:(?= )`,
  // journalctl has many time formats and translates the month, so any time is accepted before a process id.
  journal: String.raw`(?:\S{1,32} {1,8}){0,3}?\S{0,24}\d[:.]\d\d\S{0,20}(?: [a-z]{3,4})?? [[<]?${NAME}[\]>]? {1,8}(?:(?:${PRIORITY}) )?[\w./@-]{1,128}\[\d{1,9}\]:?(?= )`,
  rfc5424: String.raw`<\d{1,3}>1 ${ISO_TIME} ${NAME}(?: \S{1,128}){3} -`,
  containerRuntime: `${ISO_TIME} std(?:out|err) [FP]`,
  timestamps: `${ISO_TIME}(?=\\s+(?:${SYSLOG_TIME}|${ISO_TIME}|\\[pod/|[\\w.-]{1,128} {1,64}\\|))`,
  // sbt, in front of the label of each JVM in a multi-node test.
  sbt: String.raw`\[${LEVEL}\](?= \[JVM-)`,
  // `docker service logs` adds the task's id, and Compose pads the name.
  compose: String.raw`${NAME} {0,64}\|`,
  // The file name before a line of context from `grep -C`. A date after the dash may belong to the line or to the name.
  grepContext: String.raw`${GREP_FILE}(?:\.\d{1,3})?(?:\.gz)?-(?!20\d\d-?\d\d-?\d\d[\d.gz-]{0,14}:)(?:\d{1,9}-(?!\d\d-\d\d[T ]))?`,
  // The file name that grep prints. Its folder is kept, because every host's file may have the same name.
  grep: String.raw`${GREP_FILE}[\w.-]{0,20}:(?:\d{1,9}:(?![MSCX] ))?`,
  // kubetail writes the pod, then the container.
  bracketed: String.raw`[[(]${NAME}(?: [a-z][\w-]{0,63})?[\])]:?${LINE_START}`,
  byHand: String.raw`${NAME}(?: {1,8}[-=]?[->:] |[:>] |\t)${LINE_START}`,
  // stern writes the pod, then the container. A weekday or klog's date must not be taken for a pod.
  bare: String.raw`(?=[a-z])(?!(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|[IWEF]\d{4}) )${NAME}(?: (?!${LEVEL}\b|${MONTH} )[a-z][\w-]{0,63})? ${LINE_START}`,
}).map((source) => new RegExp(String.raw`\s*(?:${source})`, 'iy'))

/** Envelopes nest three deep in practice. */
const MAX_DEPTH = 5

const TIME_KEYS = ['__REALTIME_TIMESTAMP', 'time', 'timestamp', '@timestamp', 'ts', '@t', 't']
const LOGGER_KEYS = ['@module', 'logger', 'logger_name']
const MESSAGE_KEYS = [
  'received',
  'memberlist',
  '@message',
  'msg',
  'message',
  'MESSAGE',
  'log',
  'textPayload',
  'line',
]
const HOST_KEYS = ['pod_name', 'pod', '_HOSTNAME', 'hostname', 'CONTAINER_NAME', 'container_name']
/** Appended to the message in this order, as hclog's text format would have them. */
const MEMBER_KEYS = ['member', 'node', 'name', 'reason']

/** logcli writes a time, in one of several formats, and the quoted labels in front of each line. */
const LOGCLI =
  /^([\w ,-]{0,20}\d:\d\d[\w :.+-]{0,30} )?\{((?:[\w.]{1,128}="(?:[^"\\]|\\.){0,1000}",? ?){0,64})\} +/

export function unwrap(line: string, depth = 0): Unwrapped {
  const logcli = depth === 0 ? LOGCLI.exec(line) : null
  if (logcli !== null) {
    const [prefix, time = '', labels = ''] = logcli
    const inner = unwrap(line.slice(prefix.length), 1)
    const label = inner.label ?? streamOf(pairsIn(labels))
    return { text: time + inner.text, label, times: inner.times && time + inner.times }
  }
  // A nested message without a time has no envelope, so its first word must not be taken for a host.
  const label = depth === 0 || CLOCK.test(line) ? labelOf(withoutZoneName(line)) : undefined
  const structure = depth < MAX_DEPTH ? (readJson(line) ?? readLogfmt(line)) : null
  if (structure === null) return { text: withoutRepeatBracket(line), label }
  const { start, fields, labels = [] } = structure
  const valuesOf = (keys: readonly string[]): string[] => keys.flatMap((key) => fields.get(key) ?? [])
  const [message] = valuesOf(MESSAGE_KEYS)
  if (message === undefined) return { text: line, label }
  const inner = unwrap(message.trim(), depth + 1)
  const members = MEMBER_KEYS.flatMap((key) =>
    valuesOf([key]).map((value) => (value.includes(' ') ? `${key}="${value}"` : `${key}=${value}`)),
  )
  const hosts = [...fields].filter(([key]) => HOST_KEYS.includes(key))
  const times = valuesOf(TIME_KEYS).map(spellEpoch)
  const head = [line.slice(0, start), ...times].join(' ')
  // A collector's message is a whole line, with its own time and writer. A `msg` that begins with words is prose.
  const isProse = fields.has('msg') && /^[a-z]+ \w/i.test(message)
  const isWholeLine = WHOLE_LINE.test(message) || (inner.label !== undefined && !isProse)
  const isOwnTime = !isWholeLine && CLOCK.test(times.join())
  return {
    text: [head, ...valuesOf(LOGGER_KEYS), inner.text, ...members].join(' '),
    times: inner.times ? `${head} ${inner.times}` : isOwnTime ? head : undefined,
    label: (isOwnTime ? undefined : inner.label) ?? streamOf([...labels, ...hosts]) ?? label,
  }
}

/** Whether a text begins as a log line or an envelope does. */
export const startsLogLine = (text: string): boolean => WHOLE_LINE.test(text) || matchPrefix(text, 0) !== null

/** Drops the closing bracket of rsyslog's `message repeated N times: [ … ]`. */
function withoutRepeatBracket(line: string): string {
  return line.endsWith(']') && line.includes(': message repeated ') ? line.slice(0, -1) : line
}

function labelOf(line: string): string | undefined {
  let label: string | undefined
  let index = 0
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const match = matchPrefix(line, index)
    if (match === null) break
    label = match.groups?.label ?? label
    index += match[0].length
  }
  return label
}

function matchPrefix(line: string, index: number): RegExpExecArray | null {
  for (const prefix of PREFIXES) {
    prefix.lastIndex = index
    const match = prefix.exec(line)
    if (match !== null) return match
  }
  return null
}

interface Structure {
  readonly start: number
  readonly fields: ReadonlyMap<string, string>
  /** The labels of a record that Grafana or logcli exported. */
  readonly labels?: readonly [string, string][]
}

function readJson(line: string): Structure | null {
  const start = line.search(/\{ ?"/)
  // JSON inside a quoted logfmt value has its quotes escaped, so it is not found here.
  if (start < 0) return null
  try {
    const record = JSON.parse(line.slice(start, line.lastIndexOf('}') + 1))
    const labels =
      'line' in record ? scalarsOf([record.labels, record.fields, record.metadata], -1) : undefined
    return { start, fields: new Map(scalarsOf(record)), labels }
  } catch {
    return null
  }
}

/** Log collectors nest the program's fields and the pod's name. Outer fields come last, so that they win. */
function scalarsOf(object: object, depth = 0): [string, string][] {
  const entries = Object.entries(object)
  return [
    ...entries.flatMap(([, value]) =>
      value instanceof Object && depth < 2 ? scalarsOf(value, depth + 1) : [],
    ),
    ...entries.flatMap(([key, value]): [string, string][] =>
      typeof value === 'string' || typeof value === 'number' ? [[key, String(value)]] : [],
    ),
  ]
}

const PAIR_OR_WORD = /([\w.@-]{1,64})=(?:"([^"\\]*(?:\\.[^"\\]*)*)"?|(\S*))|\S+/g
const FIRST_PAIR =
  /(?<![^\s:|])(?:level|ts|t(?==[\d-]{10}T|=\d{10})|time|timestamp|pid|caller|component|msg|received|memberlist|^message|^node)=/

function readLogfmt(line: string): Structure | null {
  const start = line.search(FIRST_PAIR)
  if (start < 0) return null
  const fields = new Map<string, string>()
  let isInterrupted = false
  for (const [, key = '', quoted, bare = ''] of line.slice(start).matchAll(PAIR_OR_WORD)) {
    // What follows a bare word may be prose, so only a missing time is taken from it.
    isInterrupted ||= key === ''
    if (isInterrupted && (!TIME_KEYS.includes(key) || TIME_KEYS.some((one) => fields.has(one)))) continue
    const unescaped = quoted?.replace(/\\(.)/g, (_, escaped) => ('nt'.includes(escaped) ? ' ' : escaped))
    fields.set(key, unescaped ?? bare)
  }
  return { start, fields }
}
