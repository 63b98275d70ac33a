/** The `logs` command: lists the outages and other facts in a real cluster's logs. */

import { createReadStream, statSync } from 'node:fs'
import { Readable } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { Command, Option } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError, reasonOf } from '../../../cli/errors.ts'
import { nameOf } from '../../../cli/input.ts'
import { parseDecimal } from '../../../cli/options.ts'
import { examples } from '../../../cli/output.ts'
import { distinctPaths, expandPaths } from '../../../cli/paths.ts'
import { withProgress } from '../../../cli/progress-bar.ts'
import { decodeLossily } from '../../../formats/encoding.ts'
import { createFormat } from '../../../locales/format.ts'
import { LOGGED_SYSTEMS, type LoggedSystem } from '../../../sim/trace/incident.ts'
import { describeDoubt, describeRefusal } from '../describe.ts'
import { COMMAND_LIMITS } from '../errors.ts'
import { diagnose } from '../findings/findings.ts'
import { buildIncident, type Corrections, type Summary } from '../incident.ts'
import { enLogFindings } from '../messages/en/log-findings.ts'
import { type LogFile, type LogsResult, readLogs } from '../read.ts'
import { isAboutClocks, type TimeDoubt, timeDoubtOf } from '../time/doubts.ts'
import { DATE_ORDERS, type DateOrder } from '../time/time.ts'
import { parseZoneOffset, spellZoneOffset, ZONE_NAMES, type Zones } from '../time/zones.ts'
import { createHostNames, type HostNames } from './log-hosts.ts'
import { quoteBlock, quoteReport, reportOf, textOf } from './logs-report.ts'

interface Options {
  readonly pool?: LoggedSystem
  readonly writer?: ReadonlyMap<string, string>
  readonly offset?: ReadonlyMap<string, number>
  readonly dates?: DateOrder
  readonly zone?: Zones
  readonly year?: number
  readonly json?: true
}

const format = createFormat('en')
const messages = enLogFindings(format)

export function logsCommand(context: Context): Command {
  return new Command('logs')
    .summary("explain a real cluster's logs")
    .description(
      'Read the logs of a real cluster, list every outage, and name a cause where the lines show one.',
    )
    .argument('<files...>', 'log files (plain or gzipped), folders, patterns, or - for standard input')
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
    .addOption(
      new Option('--dates <order>', 'how to read 12/03/2025, where no line decides it').choices(DATE_ORDERS),
    )
    .option(
      '--zone <name=offset>',
      'the time zone of an abbreviation or a host, such as CST=+08:00 (repeatable)',
      collect('--zone', parseZone),
    )
    .option('--year <year>', 'the year in which the logs begin, if no line has one', parseYear)
    .option('--json', 'print one line of JSON')
    .addHelpText('after', examples('logs alder.log birch.log.gz', 'logs *.log --offset alder=-2s --json'))
    .action((args: string[], options: Options) => run(args, options, context))
}

function collect<T>(flag: string, parse: (text: string) => T) {
  return (text: string, previous: ReadonlyMap<string, T> = new Map()): ReadonlyMap<string, T> => {
    const [, host, value] = /^(.+)=([^=]+)$/.exec(text) ?? []
    if (host === undefined || value === undefined) throw new CliError(`${flag} needs the form HOST=VALUE.`)
    return new Map([...previous, [host, parse(value)]])
  }
}

/** 100,000 days, which keeps every corrected time a valid date. */
const MAX_OFFSET_MS = 8.64e12

function parseOffset(text: string): number {
  const offsetMs = parseDecimal(text, { unit: 'ms', minimum: -MAX_OFFSET_MS, maximum: MAX_OFFSET_MS })
  const lacksUnit = parseDecimal(text, {}) !== null
  if (offsetMs === null || lacksUnit)
    throw new CliError('--offset needs a time with its unit, such as alder=1.5s or alder=-2h.')
  return Math.round(offsetMs)
}

function parseZone(text: string): number {
  const minutes = parseZoneOffset(text)
  if (minutes === undefined)
    throw new CliError('--zone needs an offset from UTC, such as CST=+08:00 or alder=-06:00.')
  return minutes
}

function parseYear(text: string): number {
  if (!/^20\d\d$/.test(text)) throw new CliError('--year needs a year, such as 2026.')
  return Number(text)
}

const quoted = (name: string): string => (/^[\w./:@-]+$/.test(name) ? name : `"${name}"`)

/** The sentence that names the option for a doubt, if there is one. */
function wayOut(
  doubt: TimeDoubt,
  { shortest }: HostNames,
  { offsetsMs }: Corrections,
  { hosts }: Summary,
): string[] {
  if (isAboutClocks(doubt)) {
    const { id = '' } = hosts.find((host) => !offsetsMs?.has(host.id)) ?? {}
    return [
      ...(offsetsMs?.size ? ['That is what remains with your offsets.'] : []),
      'Add --offset HOST=TIME for each host whose clock is wrong, with a negative time for a clock that is ahead.',
      `If the ${offsetsMs?.size ? 'other ' : ''}clocks are right, add --offset ${quoted(shortest(id))}=0s.`,
    ]
  }
  switch (doubt.kind) {
    case 'dates':
      return [`Add ${doubt.orders.map((order) => `--dates ${order}`).join(' or ')}.`]
    case 'year':
      return ['Add --year with the year in which the logs begin.']
    case 'zone-gap': {
      const flags = doubt.names.map(
        (host) => `--offset ${quoted(shortest(host))}=${-doubt.aheadMinutes / 60}h`,
      )
      return [
        `If that is right, add ${flags.join(' ')} to use the other logs' clock.`,
        "For times in UTC, give every host's zone with --zone instead.",
      ]
    }
    case 'zone':
    case 'zone-name': {
      const offset = doubt.fittingMinutes === undefined ? 'OFFSET' : spellZoneOffset(doubt.fittingMinutes)
      const names = doubt.kind === 'zone' ? doubt.names.map(shortest) : doubt.names
      const flags = names.map((name) => `--zone ${quoted(name)}=${offset}`)
      return offset === 'OFFSET'
        ? [`Add ${flags.join(' ')} with the offset from UTC, such as +08:00, -06:00 or +00:00.`]
        : [`If that is right, add ${flags.join(' ')}.`]
    }
    default:
      return []
  }
}

async function run(args: readonly string[], options: Options, context: Context): Promise<void> {
  const paths = distinctPaths(expandPaths(args).map(({ path }) => path))
  const read = await load(paths, options, context)
  if (!read.ok) {
    const sentence = printable(describeRefusal(read.error, messages))
    const { error, quotes = [] } = read
    const text = printable([sentence, ...quoteBlock(messages.logFindings.quotes.anywhere, quotes)].join('\n'))
    // A known system that logged no change may simply be healthy, which is no error.
    if (error.code !== 'no-events' || error.system === undefined) throw new CliError(text)
    const otherLines = quotes.map(quoteReport)
    const report = {
      events: [],
      outages: [],
      findings: [],
      facts: [],
      note: sentence,
      otherLines,
      skippedFiles: error.skipped,
    }
    return context.stdout(`${options.json ? JSON.stringify(report) : text}\n`)
  }
  const logs = read.value
  const zones = Object.groupBy(options.zone ?? [], ([name]) =>
    ZONE_NAMES.includes(name) ? 'named' : 'hosts',
  )
  const writers = byHost(options.writer, createHostNames(logs, { pool: options.pool }))
  const hosts = createHostNames(logs, { pool: options.pool, writers })
  const corrections = {
    pool: options.pool,
    dateOrder: options.dates,
    writers,
    offsetsMs: byHost(options.offset, hosts),
    zones: new Map([...(zones.named ?? []), ...byHost(zones.hosts, hosts)]),
    year: options.year,
  }
  const { incident, summary, otherLines } = buildIncident(logs, corrections)
  if (options.pool !== undefined && options.pool !== incident.system)
    throw new CliError(`The logs have no pool ${options.pool}, only ${format.list(summary.pools)}.`)
  const result = {
    logs,
    corrections,
    incident,
    summary,
    otherLines,
    hostNames: hosts,
    ...diagnose(incident, summary),
  }
  const doubt = timeDoubtOf(logs, corrections, result)
  if (doubt) {
    const sentences = [describeDoubt(doubt, messages), ...wayOut(doubt, hosts, corrections, summary)].join(
      ' ',
    )
    throw new CliError(printable(`${sentences}\n     ${doubt.line.text.replaceAll('\n', ' ')}`))
  }
  context.stdout(`${options.json ? JSON.stringify(reportOf(result)) : printable(textOf(result))}\n`)
}

/** Keys an option's values by the hosts' ids. */
function byHost<T>(given: Iterable<readonly [string, T]> | undefined, hosts: HostNames): Map<string, T> {
  const { names } = messages.logFindings
  return new Map(
    [...(given ?? [])].flatMap(([name, value]) => {
      const { ids, isAmbiguous } = hosts.find(name)
      if (ids.length > 0 && !isAmbiguous) return ids.map((id) => [id, value] as const)
      throw new CliError(
        printable(
          isAmbiguous
            ? `${name} could mean several hosts. Name one of them: ${names(ids.map(hosts.shortest))}.`
            : `No host is called ${name}. The logs have ${names(hosts.ids().map(hosts.shortest))}.`,
        ),
      )
    }),
  )
}

/** Matches the beginning of an incident file that the page has saved. */
const SAVED_INCIDENT = /^\s*\{\s*(?:"version":\s*\d+,\s*)?"system":\s*"[\w-]+",\s*"members":/

/** Refuses an incident file. It may quote log lines, which would be read as a log with the wrong hosts. */
async function* unlessIncident(chunks: AsyncIterable<Uint8Array>, name: string): AsyncIterable<Uint8Array> {
  let isFirst = true
  for await (const chunk of chunks) {
    if (isFirst && SAVED_INCIDENT.test(decodeLossily(chunk.subarray(0, 1000))))
      throw new CliError(
        `${name} is an incident, saved from logs. Drop it on the page to replay it, or give this command the logs themselves.`,
      )
    isFirst = false
    yield chunk
  }
}

function load(paths: readonly string[], { dates, zone }: Options, context: Context): Promise<LogsResult> {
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
      return await readLogs(
        paths.map(open),
        paths.includes('-') ? undefined : onProgress,
        COMMAND_LIMITS,
        dates,
        zone,
      )
    } catch (error) {
      if ((error as NodeJS.ErrnoException).errno === undefined) throw error
      throw new CliError(`Cannot read ${nameOf(current)}: ${reasonOf(error)}.`)
    }
  })
}

/** Removes control characters, so that text from a log cannot send commands to the terminal. */
const printable = (text: string): string =>
  stripVTControlCharacters(text).replace(/(?!\n)\p{Cc}|\u00a0/gu, ' ')
