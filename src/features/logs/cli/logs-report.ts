/** What the `logs` command prints, as text and as JSON. */

import { alignColumns } from '../../../cli/output.ts'
import { createFormat } from '../../../locales/format.ts'
import { type Incident, isLoggedBelief, type LoggedEvent } from '../../../sim/trace/incident.ts'
import { createDescriber, type Describer, describeInversion, type Note } from '../describe.ts'
import { skippedFiles } from '../errors.ts'
import type { Diagnosis } from '../findings/findings.ts'
import { longestFew, longestOf, type Row, tableOf } from '../findings/outage-rows.ts'
import { type Occasion, occasionOf, type PlacedLine, type Quote, quotesAround } from '../findings/quotes.ts'
import { type Corrections, correctedEvents, type Summary } from '../incident.ts'
import { redisHostNames } from '../members/identify.ts'
import { possibleDuplicates, unmatchedHosts } from '../members/unmatched.ts'
import { enLogFindings } from '../messages/en/log-findings.ts'
import { enLogs } from '../messages/en/logs.ts'
import { LOG_SYSTEMS, poolName } from '../parsing/systems.ts'
import type { Logs } from '../read.ts'
import { isoOf, lacks, ZONE_STEP_MS } from '../time/time.ts'
import type { HostNames } from './log-hosts.ts'

interface Result extends Diagnosis {
  readonly logs: Logs
  readonly corrections: Corrections
  readonly incident: Incident
  readonly summary: Summary
  readonly otherLines: readonly PlacedLine[]
  readonly hostNames: HostNames
}

const format = createFormat('en')
const messages = enLogFindings(format)

/** Each choice of quotes is a pass over the sampled lines, so only this many items of a list get any. */
const MAX_QUOTED = { json: 200, text: 10 }

export function quoteReport({ file, number, text, count }: Quote): object {
  return { file, line: number, text, count }
}

export function quoteBlock(title: string, quotes: readonly Quote[]): string[] {
  const lines = quotes.map(({ file, number, text, count }) =>
    `     ${file}:${number}: ${text} ${messages.logFindings.quotes.similar(count - 1)}`.trimEnd(),
  )
  return lines.length > 0 ? [`${title}:`, ...lines] : []
}

/** The quotes that stand alone are the lines without a time, or any lines if nothing in the logs points to a time. */
function generalScope({ outages }: Result, notes: readonly Note[]): 'untimed' | undefined {
  return outages.length > 0 || notes.some(({ occasion }) => occasion) ? 'untimed' : undefined
}

export function reportOf(result: Result): object {
  const { logs, corrections, incident, summary, outages, findings, otherLines } = result
  const describe = createDescriber(incident, messages)
  const notes = describe.notes(findings)
  const longest = new Set(longestFew(outages, MAX_QUOTED.json))
  const duplicates = possibleDuplicates(incident, outages)
  const quoted = (occasion?: Occasion): object[] | undefined => {
    const quotes = occasion ? quotesAround(otherLines, incident, occasion) : []
    return quotes.length > 0 ? quotes.map(quoteReport) : undefined
  }
  const names = (members: readonly number[]) => members.map((member) => incident.members[member]?.name)
  const positions = new Map(outages.map((outage, index) => [outage, index]))
  const linesOf = (evidence: readonly number[]) =>
    evidence.map((index) => {
      const { timeMs, line } = incident.events[index] as LoggedEvent
      return { time: isoOf(timeMs), file: line?.file, line: line?.number }
    })
  return {
    events: correctedEvents(logs, corrections)
      .filter(({ kind }) => isLoggedBelief(kind))
      .map(({ timeMs, observer, subject, kind }) => ({
        time: isoOf(timeMs),
        observer,
        subject,
        becomes: kind,
      })),
    outages: outages.map((outage) => {
      const { member, startMs, durationMs, worst, reporters, ending, isPlanned, isOngoing } = outage
      const removedMs = outage.removedMs ?? outage.earlierRemoval?.timeMs
      return {
        member: describe.mention(member),
        start: isoOf(startMs),
        beganEarlier: outage.beganEarlier,
        end: durationMs === undefined ? null : isoOf(startMs + durationMs),
        durationMs: durationMs ?? null,
        removed: removedMs === undefined ? undefined : isoOf(removedMs),
        worst,
        reporters: names(reporters),
        ending,
        isPlanned,
        isOngoing,
        mayBeDuplicate: duplicates.has(outage) || undefined,
        otherLines: longest.has(outage) ? quoted(occasionOf([outage])) : undefined,
      }
    }),
    findings: findings.map((finding, index) => {
      const { title, text, occasion } = describe.finding(finding)
      return {
        ...finding,
        outages: finding.outages.map((outage) => positions.get(outage)),
        members: finding.members.map(describe.mention),
        others: names(finding.others),
        hearsay: finding.hearsay && names(finding.hearsay),
        lostWith: finding.lostWith && names(finding.lostWith),
        logsNeeded: finding.logsNeeded && names(finding.logsNeeded),
        title,
        hypothesis: text,
        evidence: linesOf(finding.evidence),
        otherLines: index < MAX_QUOTED.json ? quoted(occasion) : undefined,
      }
    }),
    facts: notes
      .filter(({ finding }) => finding === undefined)
      .map(({ title, text, evidence, occasion }, index) => ({
        title,
        text,
        evidence: linesOf(evidence),
        otherLines: index < MAX_QUOTED.json ? quoted(occasion) : undefined,
      })),
    otherLines: quotesAround(otherLines, incident, generalScope(result, notes)).map(quoteReport),
    hostNames:
      LOG_SYSTEMS[incident.system].family === 'redis'
        ? Object.fromEntries(redisHostNames(logs.writers))
        : undefined,
    skippedFiles: skippedFiles(logs.files),
    advice: describe.advice(findings),
    assumedDateOrder: summary.assumedDateOrder,
    times: incident.unzoned ? 'as-logged' : 'utc',
    zonesNeeded: zonesNeeded(result),
  }
}

const MAX_ROWS = 40
const MAX_FINDINGS = 20
/** How many outages are listed under a row that has several. */
const MAX_PARTS = 5
const MAX_EVIDENCE_LINES = 3
const ASSUMED = {
  date: 'no date (taken from other lines, or 1 January in --json)',
  year: 'no year (taken from other lines, or 2000 in --json)',
  zone: 'no time zone (read as UTC)',
}
const UNZONED = { zone: 'no time zone (taken to be in the same one)' }

function listed(lines: readonly string[], maximum: number, indent: string): string[] {
  const more = lines.length > maximum ? [`… and ${format.number(lines.length - maximum)} more`] : []
  return [...lines.slice(0, maximum), ...more].map((line) => indent + line)
}

export function textOf(result: Result): string {
  const describe = createDescriber(result.incident, messages)
  const quote = createQuoter(result)
  return [
    headerOf(result),
    outageTableOf(result, describe),
    ...outageQuotesOf(result, describe, quote),
    ...findingsOf(result, describe, quote),
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')
}

type Quoter = (title: string, occasion: Occasion) => string[]

/** Occasions often overlap, so a line that has been quoted is left out of later blocks. */
function createQuoter({ otherLines, incident }: Result): Quoter {
  const printed = new Set<string>()
  const placeOf = ({ file, number }: Quote): string => `${file}:${number}`
  return (title, occasion) => {
    const quotes = quotesAround(otherLines, incident, occasion).filter((one) => !printed.has(placeOf(one)))
    for (const one of quotes) printed.add(placeOf(one))
    return quoteBlock(title, quotes)
  }
}

function outageQuotesOf({ outages }: Result, describe: Describer, quote: Quoter): string[][] {
  const rows = tableOf(outages, MAX_ROWS).rows.slice(0, MAX_ROWS)
  const longest = longestFew(rows.map(longestOf), MAX_QUOTED.text)
  return rows
    .filter((row) => longest.includes(longestOf(row)))
    .map((row) => {
      const time = describe.clock(longestOf(row).startMs)
      return quote(`Other lines from around ${time} (${describe.row(row).member})`, occasionOf(row))
    })
}

/** Whether neither a line nor the user gives the year. */
const hasNoYear = ({ logs, summary }: Result): boolean =>
  logs.events.every(({ missing }) => lacks(missing, 'year')) &&
  summary.hosts.every(({ missing }) => missing.includes('year'))

/** The hosts whose zone is still needed to quote some lines. */
function zonesNeeded({ summary, corrections, otherLines, hostNames }: Result): string[] {
  if (otherLines.every(({ offsetMs }) => offsetMs !== null)) return []
  return summary.zoneless.flatMap(({ id }) => (corrections.zones?.has(id) ? [] : hostNames.shortest(id)))
}

function zoneNote(result: Result): string[] {
  const line = result.otherLines.find(({ offsetMs }) => offsetMs === null)?.other.line
  if (line === undefined) return []
  const names = zonesNeeded(result)
  const each = names.length > 1 ? ` Do the same for ${messages.logFindings.names(names.slice(1))}.` : ''
  const isMoved = [...(result.corrections.offsetsMs?.values() ?? [])].some(
    (ms) => Math.abs(ms) >= ZONE_STEP_MS,
  )
  const moved = isMoved ? ' For a host with --offset, give the zone of its corrected times.' : ''
  return [
    `Lines such as ${line.file}:${line.number} are not quoted, because their hour depends on an unknown time zone. Add --zone "${names[0]}=OFFSET".${each}${moved}`,
  ]
}

function headerOf(result: Result): string[] {
  const { incident, summary } = result
  const { files } = result.logs
  const { writers, dateOrder } = result.corrections
  const { system, members } = incident
  const { pools, hosts, firstMs, lastMs, usedLines, ignoredLines, inversions, assumedDateOrder } = summary
  const hostNames = (some: typeof hosts): string =>
    messages.logFindings.names(
      some.map(({ id, member }) => (/^[0-9a-f]{40}$/.test(id) ? (members[member]?.name ?? id) : id)),
    )
  const open = hosts.filter(({ id, namedBy }) => namedBy !== 'log' && !writers?.has(id))
  const merged = open.filter(({ member }) => members[member]?.merged)
  const unnamed = open.filter((host) => host.namedBy === 'none' && !host.inferred && !merged.includes(host))
  const { labels, fewestMembers } = unmatchedHosts(incident)
  const guesses = open.flatMap(({ id, inferred }) => (inferred === undefined ? [] : `${id} is ${inferred}`))
  const untimed = files.reduce((sum, { untimedLines }) => sum + untimedLines, 0)
  const skipped = skippedFiles(files)
  // What no line gives is left out, since the reader only fills it with a placeholder.
  const start = incident.undated ? 11 : hasNoYear(result) ? 5 : 0
  const spell = (timeMs: number): string => isoOf(timeMs).slice(start, incident.unzoned ? -1 : undefined)
  const notes = [
    ...(skipped.length > 0 ? [messages.logFindings.skipped(skipped)] : []),
    ...pools
      .filter((pool) => pool !== system)
      .map((pool) => `The logs also cover ${poolName(pool, files)}: add --pool ${pool}.`),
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
    ...merged.map(({ id }) => messages.logFindings.merged(id)),
    ...(assumedDateOrder && !dateOrder
      ? [
          `No line shows whether dates put the ${assumedDateOrder === 'year-first' ? 'year, the ' : ''}day or the month first, so ${assumedDateOrder.replace('-', ' ')} was assumed. If that is wrong, add --dates ${assumedDateOrder === 'day-first' ? 'month-first' : 'day-first'}.`,
        ]
      : []),
    ...Object.entries({ ...ASSUMED, ...(incident.unzoned && UNZONED) }).flatMap(([part, assumed]) => {
      const some = hosts.filter(({ missing }) => missing.some((one) => one === part))
      return some.length > 0
        ? `Times with ${assumed}: ${some.length === hosts.length ? 'every host' : hostNames(some)}.`
        : []
    }),
    ...zoneNote(result),
    ...(untimed > 0
      ? [`Membership lines ignored because they have no time: ${format.number(untimed)}.`]
      : []),
    ...files.flatMap(({ name, clockStep: step }) =>
      step ? enLogs(format).clockStep(name, step.line, step.backMs, step.addedMs) : [],
    ),
    ...inversions
      .slice(0, MAX_EVIDENCE_LINES)
      .map((one) => `${describeInversion(one, incident, messages)} Correct it with --offset.`),
  ]
  return [
    `System:   ${poolName(system, files)}, ${fewestMembers < members.length ? `${format.number(fewestMembers)} to ` : ''}${format.number(members.length)} ${format.plural(members.length, 'member', 'members')} in the lines used`,
    `Hosts:    ${hostNames(hosts)}`,
    `Time:     ${[firstMs, lastMs].map(spell).join(' to ')}`,
    `Lines:    ${format.number(usedLines)} used, ${format.number(ignoredLines)} ignored`,
    ...notes.map((note) => `Note:     ${note}`),
  ]
}

function outageTableOf(result: Result, describe: Describer): string[] {
  const { outages, incident, summary } = result
  if (outages.length === 0) {
    const pool = summary.pools.length > 1 ? ` of the pool ${incident.system}` : ''
    return [`No member${pool} was logged as suspect or dead.`]
  }
  const { rows, isSummary } = tableOf(outages, MAX_ROWS)
  const cellsOf = (row: Row, indent = ''): string[] => {
    const { member, began, lasted, worst, reporters, ended } = describe.row(row)
    return [indent + member, began, lasted, worst, reporters, ended]
  }
  const shown = rows.slice(0, MAX_ROWS).map((row) => ({ row, parts: longestFew(row, MAX_PARTS) }))
  const lines = alignColumns([
    ['Member', 'Began', 'Lasted', 'Worst', 'Said by', 'Ended'],
    ...shown.flatMap(({ row, parts }) => [
      cellsOf(row),
      ...(row.length > 1 ? parts.map((outage) => cellsOf([outage], '  ')) : []),
    ]),
  ])
  const hidden = outages.length - shown.reduce((sum, { parts }) => sum + parts.length, 0)
  const hiddenRows = rows.length - shown.length
  const ofRows = hiddenRows > 0 ? `, and all those of the ${format.number(hiddenRows)} shortest rows` : ''
  const leftOut = `Left out: ${format.number(hidden)} of them, the shortest of each row${ofRows}. --json lists all.`
  const fewest = outages.length - possibleDuplicates(incident, outages).size
  const count = `${fewest < outages.length ? `${format.number(fewest)} to ` : ''}${format.number(outages.length)}`
  return [
    `Outages:  ${count}${isSummary ? ', summarised by member, longest first' : ''} (times ${incident.unzoned ? 'as logged' : 'in UTC'})`,
    ...[...lines, ...(hidden > 0 ? [leftOut] : [])].map((line) => `  ${line}`),
  ]
}

function findingsOf(result: Result, describe: Describer, quote: Quoter): string[][] {
  const { findings, incident } = result
  const { around, anywhere, untimed } = messages.logFindings.quotes
  const notes = describe.notes(findings)
  const shown = notes.slice(0, MAX_FINDINGS).map(({ title, text, evidence, occasion }, index) => {
    const lines = new Set(evidence.map((event) => incident.events[event]?.line))
    const quoted = [...lines].map(
      (line) => `${line?.file}:${line?.number}: ${line?.text.replaceAll('\n', ' ')}`,
    )
    const others = occasion ? quote(`   ${around}`, occasion) : []
    return [`${index + 1}. ${title}`, `   ${text}`, ...listed(quoted, MAX_EVIDENCE_LINES, '     '), ...others]
  })
  const hidden = notes.length - shown.length
  const more = hidden > 0 ? `… and ${format.number(hidden)} more. --json lists all.` : ''
  const scope = generalScope(result, notes)
  const general = quoteBlock(scope ? untimed : anywhere, quotesAround(result.otherLines, incident, scope))
  return [...shown, general, ...[more, describe.advice(findings)].filter(Boolean).map((text) => [text])]
}
