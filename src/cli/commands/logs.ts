/** The `logs` command: summarises a real cluster's logs and says what may have gone wrong. */
import { createReadStream, statSync } from 'node:fs'
import { Readable } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { Command, Option } from 'commander'
import { accusationsOf, evidenceIn, isAccusation, memberOf } from '../../interop/logs/accusations.ts'
import { hostIdOf } from '../../interop/logs/attribute.ts'
import { describeFinding, describeInversion, describeRefusal } from '../../interop/logs/describe.ts'
import { COMMAND_LIMITS } from '../../interop/logs/errors.ts'
import { type Finding, findingsOf } from '../../interop/logs/findings.ts'
import {
  buildIncident,
  type Corrections,
  correctedEvents,
  isEndOfPath,
  type Summary,
} from '../../interop/logs/incident.ts'
import { type LogFile, type Logs, type LogsResult, readLogs } from '../../interop/logs/read.ts'
import { LOG_SYSTEMS } from '../../interop/logs/systems.ts'
import { unmatchedHosts } from '../../interop/logs/unmatched.ts'
import { enLogFindings } from '../../locales/en/log-findings.ts'
import { createFormat } from '../../locales/format.ts'
import {
  type Incident,
  isLoggedBelief,
  LOGGED_SYSTEMS,
  type LoggedEvent,
  type LoggedSystem,
} from '../../sim/trace/incident.ts'
import type { Context } from '../context.ts'
import { CliError, reasonOf } from '../errors.ts'
import { nameOf } from '../input.ts'
import { examples } from '../output.ts'
import { withProgress } from '../progress-bar.ts'

interface Options {
  readonly pool?: LoggedSystem
  readonly writer?: ReadonlyMap<string, string>
  readonly offset?: ReadonlyMap<string, number>
  readonly json?: true
}

const format = createFormat('en')
const messages = enLogFindings(format)

export function logsCommand(context: Context): Command {
  return new Command('logs')
    .summary("explain a real cluster's logs")
    .description('Read the logs of a real cluster, and say who accused whom and what may have caused it.')
    .argument('<files...>', 'log files, plain or gzipped, or - for standard input')
    .addOption(
      new Option('--pool <name>', 'the gossip pool, if the logs cover several').choices(LOGGED_SYSTEMS),
    )
    .option(
      '--writer <host=member>',
      "the member that wrote a host's or a file's lines (repeatable)",
      collect('--writer', String),
    )
    .option(
      '--offset <host=time>',
      "added to a host's times, such as 1.5s or -2h (repeatable)",
      collect('--offset', parseOffset),
    )
    .option('--json', 'print one line of JSON')
    .addHelpText('after', examples('logs alder.log birch.log.gz', 'logs *.log --offset alder=-2s --json'))
    .action((paths: string[], options: Options) => run(paths, options, context))
}

function collect<T>(flag: string, parse: (text: string) => T) {
  return (text: string, previous: ReadonlyMap<string, T> = new Map()): ReadonlyMap<string, T> => {
    const [, host, value] = /^(.+)=([^=]+)$/.exec(text) ?? []
    if (host === undefined || value === undefined) throw new CliError(`${flag} needs the form HOST=VALUE.`)
    return new Map([...previous, [host, parse(value)]])
  }
}

const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
}

function parseOffset(text: string): number {
  const [, value, unit = ''] = /^([+-]?\d{1,5}(?:\.\d+)?) ?(ms|s|m|min|h|d)$/.exec(text) ?? []
  if (value === undefined)
    throw new CliError('--offset needs a time with its unit, such as alder=1.5s or alder=-2h.')
  return Math.round(Number(value) * (UNIT_MS[unit] as number))
}

async function run(paths: readonly string[], options: Options, context: Context): Promise<void> {
  const read = await load(paths, context)
  if (!read.ok) {
    const sentence = printable(describeRefusal(read.error, messages))
    // A known system that logged no change may simply be healthy, which is no error.
    if (read.error.code !== 'no-events' || read.error.system === undefined) throw new CliError(sentence)
    return context.stdout(
      `${options.json ? JSON.stringify({ events: [], findings: [], note: sentence }) : sentence}\n`,
    )
  }
  const logs = read.value
  const corrections = {
    pool: options.pool,
    writers: byHost(options.writer, logs),
    offsetsMs: byHost(options.offset, logs),
  }
  const { incident, summary } = buildIncident(logs, corrections)
  if (options.pool !== undefined && options.pool !== incident.system)
    throw new CliError(`The logs have no pool ${options.pool}, only ${format.list(summary.pools)}.`)
  const findings = findingsOf(incident)
  context.stdout(
    `${options.json ? JSON.stringify(reportOf(logs, corrections, incident, findings)) : printable(textOf(logs, incident, summary, findings, corrections))}\n`,
  )
}

/** Keys an option's values by host. A host that is known only by its file can be given by the end of its path. */
function byHost<T>(given: ReadonlyMap<string, T> | undefined, { events }: Logs): Map<string, T> {
  const hosts = [...new Set(events.map(hostIdOf))]
  const { names } = messages.logFindings
  return new Map(
    [...(given ?? [])].map(([name, value]) => {
      const matches = hosts.includes(name) ? [name] : hosts.filter((host) => isEndOfPath(name, host))
      if (matches.length === 1) return [matches[0] as string, value]
      throw new CliError(
        printable(
          matches.length > 1
            ? `Several files are called ${name}: ${names(matches)}. Add the folder.`
            : `No host is called ${name}. The logs have ${names(hosts)}.`,
        ),
      )
    }),
  )
}

/** How the page starts an incident file. */
const SAVED_INCIDENT = /^\s*\{\s*(?:"version":\s*\d+,\s*)?"system":\s*"[\w-]+",\s*"members":/

/** An incident may quote log lines, which would otherwise be read as a log with the wrong hosts. */
async function* unlessIncident(chunks: AsyncIterable<Uint8Array>, name: string): AsyncIterable<Uint8Array> {
  let isFirst = true
  for await (const chunk of chunks) {
    if (isFirst && SAVED_INCIDENT.test(new TextDecoder().decode(chunk.subarray(0, 1000))))
      throw new CliError(
        `${name} is an incident, saved from logs. Drop it on the page to replay it, or give this command the logs themselves.`,
      )
    isFirst = false
    yield chunk
  }
}

function load(paths: readonly string[], context: Context): Promise<LogsResult> {
  let current = ''
  const open = (path: string): LogFile => {
    current = path
    return {
      name: nameOf(path),
      size: path === '-' ? 0 : statSync(path).size,
      stream() {
        current = path
        const chunks = path === '-' ? context.stdin() : createReadStream(path)
        return Readable.toWeb(
          Readable.from(unlessIncident(chunks, nameOf(path))),
        ) as ReadableStream<Uint8Array>
      },
    }
  }
  return withProgress(context, async (onProgress) => {
    try {
      return await readLogs(paths.map(open), paths.includes('-') ? undefined : onProgress, COMMAND_LIMITS)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).errno === undefined) throw error
      throw new CliError(`Cannot read ${nameOf(current)}: ${reasonOf(error)}.`)
    }
  })
}

/** Log text must not control the terminal. */
const printable = (text: string): string =>
  stripVTControlCharacters(text).replace(/(?!\n)\p{Cc}|\u00a0/gu, ' ')

const iso = (timeMs: number): string => new Date(timeMs).toISOString()

function reportOf(
  logs: Logs,
  corrections: Corrections,
  incident: Incident,
  findings: readonly Finding[],
): object {
  const names = (members: readonly number[]) => members.map((member) => incident.members[member]?.name)
  return {
    events: correctedEvents(logs, corrections)
      .filter(({ kind }) => isLoggedBelief(kind))
      .map(({ timeMs, observer, subject, kind }) => ({
        time: iso(timeMs),
        observer,
        subject,
        becomes: kind,
      })),
    findings: findings.map((finding) => ({
      ...finding,
      members: names(finding.members),
      others: names(finding.others),
      hearsay: finding.hearsay && names(finding.hearsay),
      lostWith: finding.lostWith && names(finding.lostWith),
      logsNeeded: finding.logsNeeded && names(finding.logsNeeded),
      ...describeFinding(finding, incident, messages),
      evidence: finding.evidence.map((index) => {
        const { timeMs, line } = incident.events[index] as LoggedEvent
        return { time: iso(timeMs), file: line?.file, line: line?.number }
      }),
    })),
  }
}

const MAX_LISTED = 20
const MAX_EVIDENCE_LINES = 3
const ASSUMED = {
  date: 'no date (taken from other lines, or 1 January)',
  year: 'no year (taken from other lines, or 2000)',
  zone: 'no time zone (read as UTC)',
}

function listed(lines: readonly string[], maximum: number, indent: string): string[] {
  const more = lines.length > maximum ? [`… and ${format.number(lines.length - maximum)} more`] : []
  return [...lines.slice(0, maximum), ...more].map((line) => indent + line)
}

function textOf(
  { files }: Logs,
  incident: Incident,
  summary: Summary,
  findings: readonly Finding[],
  { writers }: Corrections,
): string {
  const { system, members, events } = incident
  const { pools, hosts, firstMs, lastMs, usedLines, ignoredLines, inversions } = summary
  const hostNames = (some: typeof hosts): string => messages.logFindings.names(some.map(({ id }) => id))
  const open = hosts.filter(({ id, namedBy }) => namedBy !== 'log' && !writers?.has(id))
  const unnamed = open.filter(({ namedBy, inferred }) => namedBy === 'none' && inferred === undefined)
  const { labels, fewestMembers } = unmatchedHosts(incident)
  const guesses = open.flatMap(({ id, inferred }) => (inferred === undefined ? [] : `${id} is ${inferred}`))
  const untimed = files.reduce((sum, { untimedLines }) => sum + untimedLines, 0)
  const notes = [
    ...pools
      .filter((pool) => pool !== system)
      .map((pool) => `The logs also cover ${LOG_SYSTEMS[pool].name}: add --pool ${pool}.`),
    ...(guesses.length > 0
      ? [`The logs suggest that ${messages.logFindings.names(guesses)}. If not, correct it with --writer.`]
      : []),
    ...(labels.length > 0
      ? [
          `${messages.logFindings.names(labels)} may be among the other members under another name. If so, add --writer "${labels[0]}=MEMBER".`,
        ]
      : []),
    ...(unnamed[0]
      ? [
          `No line says who wrote ${hostNames(unnamed)}. If you know, add --writer "${members[unnamed[0].member]?.name}=MEMBER".`,
        ]
      : []),
    ...Object.entries(ASSUMED).flatMap(([part, assumed]) => {
      const some = hosts.filter(({ missing }) => missing.some((one) => one === part))
      return some.length > 0
        ? `Times with ${assumed}: ${some.length === hosts.length ? 'every host' : hostNames(some)}.`
        : []
    }),
    ...(untimed > 0
      ? [`Membership lines ignored because they have no time: ${format.number(untimed)}.`]
      : []),
    ...inversions
      .slice(0, MAX_EVIDENCE_LINES)
      .map((one) => `${describeInversion(one, incident, messages)} Correct it with --offset.`),
  ]
  const header = [
    `System:   ${LOG_SYSTEMS[system].name}, ${fewestMembers < members.length ? `${format.number(fewestMembers)} to ` : ''}${format.number(members.length)} ${format.plural(members.length, 'member', 'members')}`,
    `Hosts:    ${hostNames(hosts)}`,
    `Time:     ${iso(firstMs)} to ${iso(lastMs)}`,
    `Lines:    ${format.number(usedLines)} used, ${format.number(ignoredLines)} ignored`,
    ...notes.map((note) => `Note:     ${note}`),
  ]
  const explained = findings.map((finding, index) => {
    const { title, hypothesis } = describeFinding(finding, incident, messages)
    const lines = finding.evidence.map((event) => events[event]?.line)
    const quoted = new Set(
      lines.map((line) => `${line?.file}:${line?.number}: ${line?.text.replaceAll('\n', ' ')}`),
    )
    return [`${index + 1}. ${title}`, `   ${hypothesis}`, ...listed([...quoted], MAX_EVIDENCE_LINES, '     ')]
  })
  return [header, failuresOf(incident, pools), ...(explained.length > 0 ? explained : [['No findings.']])]
    .map((lines) => lines.join('\n'))
    .join('\n\n')
}

/** When each member was first accused or went on purpose, and was first logged in each state after that. */
function failuresOf(incident: Incident, pools: readonly LoggedSystem[]): string[] {
  const { system, members, events } = incident
  const unplanned = new Set(evidenceIn(accusationsOf(incident)))
  const steps = new Map<number, Map<string, string>>()
  for (const [index, event] of events.entries()) {
    const { kind, observer, subject, accuser, timeMs } = event
    const isOwnAccusation = kind === 'accused' && (accuser !== undefined || subject === observer)
    if (!isLoggedBelief(kind) && kind !== 'stopped' && !isOwnAccusation) continue
    if (isAccusation(kind) && !unplanned.has(index)) continue
    const member = memberOf(event)
    if (kind !== 'live' && !steps.has(member)) steps.set(member, new Map())
    const own = steps.get(member)
    // A later refutation adds nothing to the accusation's own line.
    if (own === undefined || own.has(kind) || (kind === 'accused' && subject === observer && own.size > 0))
      continue
    const by = kind === 'accused' && accuser !== undefined ? ` by ${members[accuser]?.name}` : ''
    own.set(kind, `${kind === 'stopped' ? 'shut down' : kind}${by} ${iso(timeMs)}`)
  }
  const lines = [...steps].map(([member, own]) => `${members[member]?.name}: ${[...own.values()].join(', ')}`)
  if (lines.length > 0) return ['First logged as:', ...listed(lines, MAX_LISTED, '  ')]
  return [`No member${pools.length > 1 ? ` of the pool ${system}` : ''} was logged as suspect or dead.`]
}
