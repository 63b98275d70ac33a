/** Matches one log entry against the message tables. */
import type { LoggedDetail, LoggedSystem, LogLine } from '../../../sim/trace/incident.ts'
import { unwrap } from '../text/envelope.ts'
import { findTime, type LogTime } from '../time/time.ts'
import { MESSAGES, type MessageKind } from './messages.ts'
import { LOG_SYSTEMS, systemOf } from './systems.ts'

/** What one entry says about one subject, with names as written. */
export interface Statement {
  readonly kind: MessageKind
  readonly time: LogTime | null
  /** The system whose table in messages.ts matched. Consul's logs, for example, also match Serf's and memberlist's. */
  readonly table: LoggedSystem
  /** Set if the line itself shows which system wrote it. For Consul, that includes the pool if it is the WAN's. */
  readonly system?: LoggedSystem
  /** The logger is that of Consul's LAN pool. */
  readonly inLan?: true
  readonly label?: string
  /** The writer's process id, from Redis or from syslog. It tells apart the nodes in a merged log. */
  readonly pid?: string
  readonly self?: string
  readonly subject?: string
  readonly accuser?: string
  /** Another name of the subject, or its address. */
  readonly alias?: string
  /** Another name of the writer, or its address. */
  readonly own?: string
  readonly writerIs?: 'subject' | 'accuser'
  readonly durationMs?: number
  readonly detail?: LoggedDetail
}

/** A statement with its place in a file. */
export interface LogRecord extends Statement {
  readonly line: LogLine
  /** Which part of a paste it is in; see `Entry`. */
  readonly section: number
  /** It comes from a log store, which may list one writer's lines in any order. */
  readonly isExported?: boolean
}

const MAX_NAME_LENGTH = 300

/** The characters that end a name: white space, a closing quote or backtick, or the backslash of an escaped line break. */
const AFTER_NAME = '\\s"`\\\\'

/** One character of a name. A double quote counts only if a word follows it, or if it closes such a quoted word. */
const IN_NAME = String.raw`(?:[^${AFTER_NAME}]|"(?=\w)|(?<=[\w-]"[\w-]{1,40})"(?!\w))`

/**
 * A name of one word. Every repetition in these patterns is bounded, so that no line can cause catastrophic
 * backtracking.
 */
const WORD = `${IN_NAME}{1,${MAX_NAME_LENGTH}}?`
/** A name's second or later word. It has no `=` and at most one dot, so it is not a field or an address. */
const LATER_WORD = String.raw`\w[\w'-]{0,47}?(?:\.[\w-]{1,15}?)?`
/** memberlist allows spaces in a name. Up to four words are tried, but only if one word does not fit. */
const WORDS = `${WORD}|[^${AFTER_NAME}]{1,100}(?: ${LATER_WORD}){1,3}?`
const END = `(?!${IN_NAME})`
/** A field's value, which is in quotes if it has spaces. */
const value = (group: string): string =>
  `"?(?<${group}>(?<=")[^"]{1,${MAX_NAME_LENGTH}}(?=")|${WORD})${END}"?`
const PLACEHOLDERS: Readonly<Record<string, string>> = {
  '"subject"': value('subject'),
  '"self"': value('self'),
  end: END,
  ip: String.raw`(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f:]{0,30}::[\da-f:]{0,30}|(?:[\da-f]{1,4}:){7}[\da-f]{1,4})${END}`,
  // A listener on all interfaces gives its own address as unspecified.
  loopback: String.raw`(?:\[::1?\]|127\.[\d.]{5,11}|0\.0\.0\.0|localhost):`,
  own: String.raw`(?<own>\w{1,64})`,
  alias: String.raw`(?<alias>[\w.:]{1,64})`,
  '(alias)': String.raw`(?: \((?<alias>[^()]{0,256})\))?`,
  '(name)': String.raw`(?: \([^()]{0,256}\))?`,
  // Akka.NET writes a fraction, after the decimal point or comma of the host's culture.
  ms: String.raw`(?<ms>\d{1,12}(?:[.,]\d{1,17})?)`,
  ns: String.raw`(?<ns>\d{1,18})`,
  members: String.raw`\[(?<members>)`,
  links: String.raw`\[(?<links>)`,
  '…': '.{0,120}?',
}

function patternOf(template: string, table: LoggedSystem): RegExp {
  const name = LOG_SYSTEMS[table].family === 'memberlist' ? WORDS : WORD
  // The other placeholders, {subject}, {accuser} and {self}, are names.
  return new RegExp(
    template.replace(/\{([^{}\d]+)\}/g, (_, key) => PLACEHOLDERS[key] ?? `/?(?<${key}>${name})`),
  )
}

const RULES = MESSAGES.flatMap(([table, rows]) =>
  rows.map(([template, kind, options = {}]) => ({
    ...options,
    table,
    kind,
    keyword: options.keyword ?? (template.split(/[{([\\]/)[0] as string).replace(/.\?$/, ''),
    pattern: patternOf(template, table),
  })),
)

/** Searched for separately, because so short an alternative slows down the whole pattern. */
const ARROW = '->'
const LONG_KEYWORDS = RULES.map(({ keyword }) => keyword).filter((keyword) => keyword !== ARROW)
const KEYWORDS = new RegExp(
  [...new Set(LONG_KEYWORDS.map((keyword) => keyword.replace(/[.()]/g, '\\$&')))].join('|'),
)

/** A fast test that most lines fail. */
export const mayHaveMessage = (text: string): boolean => KEYWORDS.test(text) || text.includes(ARROW)

const ADDRESS = String.raw`(?:akka|pekko)[\w.]{0,40}://[\w-]{1,100}@(?:\[[\w:.%]{1,60}\]|[\w.-]{1,150})(?::\d{1,5})?`
const MEMBERS = new RegExp(`(?<subject>${ADDRESS})(?<leaving>, (?:status = )?(?:Leaving|Exiting))?`, 'g')
const LINKS = new RegExp(`(?<accuser>${ADDRESS}) -> (?<subject>${ADDRESS}): (?:Unreachable|Terminated)`, 'g')
const CLUSTER_NODE = new RegExp(String.raw`Cluster Node \[(${ADDRESS})\]`)
/** Akka names the writer after `Cluster Node`. The few messages without it may have the logging actor's path instead. */
const SOURCE_ACTOR = new RegExp(`(${ADDRESS})/system/`)
const REDIS_PID = /(?<!\d)(\d{1,9})(?::[MSCX] | role=|\] \d\d [A-Z])/
/** Only the programs' own process ids are read, because a wrapper script may repeat their lines under another id. */
const SYSLOG_PID = / (?:consul|nomad|serf|alertmanager|cassandra|scylla)\[(\d{1,9})\]/
/** Go's network errors name the local end first. */
const LOCAL_ADDRESS = /(?:read|write) (?:tcp|udp) \[?([\da-f.:]{2,45}?)\]?:\d{1,5}->/

/** Serilog and other structured loggers put quotes around each argument. Akka's own messages have none. */
const withoutQuotes = (text: string): string => text.replace(/\\?["']/g, '')

/** Returns nothing if the entry is not about membership. */
export function parseEntry(entry: string): Statement[] {
  const { text: written, label, times } = unwrap(entry)
  for (const { keyword, pattern, table, kind, writerIs, also, detail } of RULES) {
    if (!written.includes(keyword)) continue
    const text = table === 'akka' ? withoutQuotes(written) : written
    const match = pattern.exec(text)
    if (!match) continue
    const { self, subject, accuser, alias, own, ms, ns, members, links } = match.groups ?? {}
    const prefix = text.slice(0, match.index)
    const { family } = LOG_SYSTEMS[table]
    const pool = /\.(?:memberlist|serf)\.(lan|wan)\b/.exec(prefix)?.[1]
    // A memberlist message without its `memberlist: ` prefix identifies Loki, Mimir or Tempo, which alone remove it.
    const isCut = table === 'memberlist' && /\bcaller(?:=|":)/.test(entry) && !text.includes('memberlist: ')
    const statement: Statement = {
      kind,
      table,
      time: findTime(times ?? prefix),
      system: pool === 'wan' ? 'consul-wan' : (systemOf(entry, family) ?? (isCut ? 'loki' : undefined)),
      inLan: pool === 'lan' || undefined,
      label,
      pid: (family === 'redis' ? REDIS_PID : SYSLOG_PID).exec(entry)?.[1],
      self: family === 'akka' ? (CLUSTER_NODE.exec(text) ?? SOURCE_ACTOR.exec(prefix))?.[1] : self,
      subject,
      accuser,
      alias: alias || undefined,
      own: table === 'memberlist' ? LOCAL_ADDRESS.exec(text)?.[1] : own,
      writerIs,
      detail,
      durationMs: ms
        ? Math.round(Number(ms.replace(',', '.')))
        : ns
          ? Math.round(Number(ns) / 1e6)
          : undefined,
    }
    if (members === undefined && links === undefined)
      return also ? [statement, { ...statement, kind: also }] : [statement]
    const list = bracketed(text, match.index + match[0].length)
    return [...list.matchAll(links === undefined ? MEMBERS : LINKS)].flatMap(({ groups }) => {
      const { leaving, ...names } = groups ?? {}
      const one = { ...statement, ...names }
      return leaving && kind === 'suspect' ? [{ ...one, kind: 'leaving' as const }, one] : one
    })
  }
  return []
}

/** The text from `start` to the bracket that closes the one before it. */
function bracketed(text: string, start: number): string {
  let depth = 1
  let end = start
  for (; end < text.length && depth > 0; end++) depth += bracketStep(text[end])
  return text.slice(start, end)
}

export const bracketStep = (character?: string): number =>
  character === '[' ? 1 : character === ']' ? -1 : 0
