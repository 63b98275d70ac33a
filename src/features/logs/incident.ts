/** Builds the incident of one pool from the logs and the user's corrections, with a summary of the import. */

import { groupBy } from '../../sim/core/lists.ts'
import type { Incident, LoggedEvent, LoggedMember, LoggedSystem } from '../../sim/trace/incident.ts'
import { isAccusation } from './findings/accusations.ts'
import type { PlacedLine } from './findings/quotes.ts'
import { hostIdOf, type LogEvent } from './members/attribute.ts'
import {
  canonicalNames,
  inferWriters,
  memberNamed,
  namesInFileName,
  podProcesses,
  redisHostNames,
} from './members/identify.ts'
import { LOG_SYSTEMS } from './parsing/systems.ts'
import type { Logs } from './read.ts'
import { storedLine } from './text/lines.ts'
import { type Inversion, inversionsOf } from './time/inversions.ts'
import { placeInTime, type ZonelessHost } from './time/line-zones.ts'
import {
  completeTime,
  type DateOrder,
  inYear,
  type LogTime,
  lacks,
  missingParts,
  type TimePart,
} from './time/time.ts'
import type { Zones } from './time/zones.ts'

/** The user's answers to what the logs leave open. `writers` and `offsetsMs` are keyed by a host's `id`. */
export interface Corrections {
  readonly pool?: LoggedSystem
  /** The member that wrote a host's lines. */
  readonly writers?: ReadonlyMap<string, string>
  /** Added to a host's times. */
  readonly offsetsMs?: ReadonlyMap<string, number>
  /** The order of day and month, for files in which no line decides it. It is applied while reading. */
  readonly dateOrder?: DateOrder
  /** What an abbreviation stands for, which is applied while reading, or the zone of a host's times that have none. */
  readonly zones?: Zones
  /** The year in which the logs begin, if no line has one. */
  readonly year?: number
}

/** What to add to a host's time. */
function correctionMs(
  { offsetsMs, zones }: Corrections,
  host: string,
  { missing }: Pick<LogTime, 'missing'>,
): number {
  const zoneMinutes = lacks(missing, 'zone') ? zones?.get(host) : undefined
  return (offsetsMs?.get(host) ?? 0) - (zoneMinutes ?? 0) * 60_000
}

/** A writer of log lines. */
export interface Host {
  /** Its name or label in the logs, or else its file's name. Corrections do not change it. */
  readonly id: string
  /** Its index among the incident's members. */
  readonly member: number
  /** `log` if the lines name the host, `label` if its label matches no member, and `none` if only its file is known. */
  readonly namedBy: 'log' | 'label' | 'none'
  /** The member that `inferWriters` suggests, unless the lines name the host. The user's `writers` override it. */
  readonly inferred?: string
  readonly events: number
  /** The parts, such as the year, that had to be assumed for some of its times. */
  readonly missing: readonly TimePart[]
}

type HostDraft = Pick<Host, 'member' | 'namedBy'> & { events: number; missing: number }

export interface Summary {
  /** The gossip pools in the logs, with the default first. If there are several, the user chooses. */
  readonly pools: readonly LoggedSystem[]
  readonly hosts: readonly Host[]
  /**
   * The members that the lines mention, which the page offers as a file's possible writers. They come first in
   * `members`.
   */
  readonly mentioned: readonly string[]
  readonly firstMs: number
  readonly lastMs: number
  readonly usedLines: number
  readonly ignoredLines: number
  readonly inversions: readonly Inversion[]
  /** The hosts whose zone is needed to quote some lines, whether or not the user has given it. */
  readonly zoneless: readonly ZonelessHost[]
  readonly assumedDateOrder?: DateOrder
  /** Some file has neither an event nor a node id. It may be any Redis node's log, so no further log is asked for. */
  readonly hasAnonymousFile?: boolean
}

/** The events with the corrections applied, in order of time. Without `pool`, those of all pools. */
export function correctedEvents(
  { events }: Logs,
  corrections: Corrections,
): (LogEvent & { readonly host: string })[] {
  const { pool, writers, year } = corrections
  return withDates(events, year)
    .filter((event) => event.pool === (pool ?? event.pool))
    .map((event) => {
      const host = hostIdOf(event)
      return {
        ...event,
        host,
        observer: writers?.get(host) || event.observer,
        timeMs: event.timeMs + correctionMs(corrections, host, event),
      }
    })
    .sort((a, b) => a.timeMs - b.timeMs)
}

export function buildIncident(
  logs: Logs,
  corrections: Corrections = {},
): { incident: Incident; summary: Summary; otherLines: PlacedLine[] } {
  const pools = poolsOf(logs)
  const system = pools.find((pool) => pool === corrections.pool) ?? (pools[0] as LoggedSystem)
  const logged = correctedEvents(logs, { ...corrections, pool: system })
  const { family } = LOG_SYSTEMS[system]
  const processes = podProcesses(system === 'loki' || system === 'memberlist' ? logged : [])
  const canonical =
    family === 'cassandra' ? canonicalNames(logged) : (name: string) => processes.get(name)?.pod ?? name
  const mentioned = new Set(
    logged.flatMap(({ subject, accuser }) => [subject ?? [], accuser ?? []].flat().map(canonical)),
  )
  const { writers = new Map<string, string>() } = corrections
  const isCorrected = writers.size > 0 || corrections.offsetsMs?.size
  const asWritten = isCorrected
    ? correctedEvents(logs, { ...corrections, pool: system, writers: undefined, offsetsMs: undefined })
    : logged
  const inferred = inferWriters(asWritten, family, mentioned, canonical)
  const answers = new Set(writers.values())
  for (const [id, name] of inferred) if (answers.has(name) && !writers.has(id)) inferred.delete(id)

  const members: LoggedMember[] = []
  const indexes = new Map<string, number>()
  const indexOf = (name: string, doubt?: 'unnamed' | 'labelled'): number => {
    if (!indexes.has(name)) indexes.set(name, members.push(doubt ? { name, [doubt]: true } : { name }) - 1)
    return indexes.get(name) as number
  }
  for (const name of [...mentioned].sort(byName)) indexOf(name)

  const taken = [...new Set([...mentioned, ...answers, ...logged.map(({ host }) => host)])]
  const hosts = new Map<string, HostDraft>()
  function addHost({ host: id, observer: given, ...event }: (typeof logged)[number]): HostDraft {
    const guess = writers.has(id) ? undefined : inferred.get(id)
    const name = guess ?? (given === null ? shortPath(id, taken) : memberNamed(canonical(given), mentioned))
    const isKnown = given === id && !inferred.has(id) && (mentioned.has(name) || !event.isLabel)
    const member = indexOf(
      name,
      given === null ? 'unnamed' : isKnown || given !== id ? undefined : 'labelled',
    )
    // Show both names: the user knows the host by its label, and should see which member was inferred.
    if (guess && event.isLabel && !id.includes(guess)) members[member] = { name: `${id} (${guess})` }
    if (given === null && event.isMerged) members[member] = { name, unnamed: true, merged: true }
    const host: HostDraft = {
      member,
      namedBy: isKnown ? 'log' : event.isLabel ? 'label' : 'none',
      events: 0,
      missing: 0,
    }
    hosts.set(id, host)
    return host
  }
  // Reports list hosts in order of their first event. The routine "ok" of a Redis cluster does not count for that.
  for (const event of logged) if (event.kind !== 'cluster-up' && !hosts.has(event.host)) addHost(event)
  const events = logged.map((event): LoggedEvent => {
    const { observer: given, kind, timeMs, writerIs, durationMs, detail, line } = event
    const host = hosts.get(event.host) ?? addHost(event)
    host.events++
    host.missing |= event.missing
    const observer = host.member
    const [subject, accuser] = (['subject', 'accuser'] as const).map((role) => {
      const name = event[role]
      return role === writerIs ? observer : name === undefined ? undefined : indexOf(canonical(name))
    })
    // A refutation "from" the observer itself answers a push/pull state exchange, which names no accuser.
    const hasAccuser = accuser !== undefined && accuser !== subject
    const process = processes.get((writerIs === 'subject' ? given : event.subject) ?? '')?.process
    return {
      timeMs,
      kind,
      observer,
      subject: subject ?? null,
      ...(hasAccuser && { accuser }),
      ...(durationMs && { durationMs }),
      ...(detail && { detail }),
      ...(process && { process }),
      line,
    }
  })

  const observers = new Set([...hosts.values()].map(({ member }) => member))
  for (const name of suppliedNames(logs)) {
    const member = indexes.get(memberNamed(canonical(name), mentioned))
    if (member !== undefined && !observers.has(member))
      members[member] = { ...(members[member] as LoggedMember), quiet: true }
  }
  const memberCalled = (name: string): number | undefined =>
    hosts.get(name)?.member ?? indexes.get(memberNamed(canonical(name), mentioned))
  const middleMs = ((events[0] as LoggedEvent).timeMs + (events.at(-1) as LoggedEvent).timeMs) / 2
  const sourceOf = createSourceFinder(logs, memberCalled)
  const sourced = logs.others.map((other) => ({ other, ...sourceOf(other.line.file, other.label) }))
  const { unzoned, zoneless, isPlaced } = placeInTime(logged, sourced, corrections)
  for (const { file, label, time } of logs.edges) {
    const { member, host } = sourceOf(file, label)
    if (member === undefined || !isPlaced({ time, file, host })) continue
    members[member] = withLineAt(
      members[member] as LoggedMember,
      completeTime(time, middleMs, false) + correctionMs(corrections, host, time),
    )
  }
  const clockSteps = new Map(logs.files.map(({ name, clockStep }) => [name, clockStep]))
  const otherLines = sourced.map(({ other, member, host }): PlacedLine => {
    if (other.time && !isPlaced({ time: other.time, file: other.line.file, host }))
      return { other, member, offsetMs: null }
    const step = clockSteps.get(other.line.file)
    const addedMs = step && other.line.number >= step.line ? step.addedMs : 0
    return { other, member, offsetMs: other.time ? correctionMs(corrections, host, other.time) + addedMs : 0 }
  })
  for (const [id, name] of redisHostNames(family === 'redis' ? logs.writers : [])) {
    const member = indexes.get(id)
    if (member !== undefined && !indexes.has(name)) members[member] = { ...members[member], name }
  }

  const isUndated = logs.events.every(({ missing }) => missingParts(missing).includes('date'))
  const incident: Incident = {
    system,
    ...(isUndated && { undated: true }),
    ...(unzoned && { unzoned }),
    members,
    events,
  }
  const total = (key: 'lines' | 'usedLines'): number => logs.files.reduce((sum, file) => sum + file[key], 0)
  const described = [...hosts].map(([id, host]) => ({
    id,
    ...host,
    inferred: inferred.get(id),
    missing: missingParts(host.missing).filter(
      (part) => !(part === 'zone' && corrections.zones?.has(id)) && !(part === 'year' && corrections.year),
    ),
  }))
  const summary = {
    ...summaryOf(incident, described),
    pools,
    zoneless,
    mentioned: [...mentioned].sort(byName),
    usedLines: total('usedLines'),
    ignoredLines: total('lines') - total('usedLines'),
    assumedDateOrder: logs.assumedDateOrder,
    hasAnonymousFile:
      family === 'redis' && logs.files.some(({ usedLines, isSkipped }) => usedLines === 0 && !isSkipped),
  }
  return { incident, summary, otherLines }
}

/**
 * Returns the names of hosts whose logs were given: the named writers, and guesses from the names of files without
 * events.
 */
function suppliedNames({ files, events, writers }: Logs): string[] {
  const withEvents = new Set(events.map(({ line }) => line.file))
  return [
    ...writers.map(({ name }) => name),
    ...files.flatMap(({ name, isSkipped }) =>
      isSkipped || withEvents.has(name) ? [] : namesInFileName(name),
    ),
  ]
}

interface Source {
  readonly member?: number
  /** The key of the corrections that apply. */
  readonly host: string
}

/** Returns a function that finds the writer of a line that is no event. */
function createSourceFinder(
  { files, edges, events, writers }: Logs,
  memberCalled: (name: string) => number | undefined,
): (file: string, label?: string) => Source {
  const logOf = new Map(files.map(({ name, newestFile = name }) => [name, newestFile]))
  const named = groupBy(writers, ({ file }) => logOf.get(file))
  const logged = groupBy(events, ({ log }) => log)
  const edgesByFile = groupBy(edges, ({ file }) => logOf.get(file))
  const ofHost = (id: string): Source => ({ member: memberCalled(id), host: id })

  function find(file: string, label?: string): Source {
    const ownWriters = named.get(file) ?? []
    if (label !== undefined) return ofHost(ownWriters.find((writer) => writer.label === label)?.name ?? label)
    const [id, secondId] = new Set(logged.get(file)?.map(hostIdOf) ?? ownWriters.map(({ name }) => name))
    const hasLabels = edgesByFile.get(file)?.some((edge) => edge.label !== undefined)
    if (secondId !== undefined || hasLabels) return { host: file }
    if (id !== undefined) return ofHost(id)
    const guesses = namesInFileName(file).map(memberCalled)
    return { member: guesses.findLast((one) => one !== undefined), host: file }
  }

  const known = new Map<string, Source>()
  return (file, label) => {
    const key = `${file}\n${label}`
    if (!known.has(key)) known.set(key, find(logOf.get(file) ?? file, label))
    return known.get(key) as Source
  }
}

function withLineAt(member: LoggedMember, timeMs: number): LoggedMember {
  const { logStartMs = Infinity, logEndMs = 0 } = member
  // An incident file has no times before 1970.
  if (timeMs < 0) return member
  return { ...member, logStartMs: Math.min(logStartMs, timeMs), logEndMs: Math.max(logEndMs, timeMs) }
}

/** Whether `end` is the path, its base name, or that with some of its folders. */
export const isEndOfPath = (end: string, path: string): boolean =>
  `/${path}`.replaceAll('\\', '/').endsWith(`/${end}`.replaceAll('\\', '/'))

/** A file's base name, with as many folders as tell it from the other names. */
function shortPath(path: string, names: readonly string[]): string {
  const ends = [...path.matchAll(/[/\\]/g)].map(({ index }) => path.slice(index + 1))
  return ends.findLast((end) => names.every((name) => name === path || !isEndOfPath(end, name))) ?? path
}

/** Like `buildIncident`, for a saved incident. Its hosts are its observers, and only their clocks can be corrected. */
export function correctIncident(
  saved: Incident,
  { offsetsMs }: Corrections,
): { incident: Incident; summary: Summary } {
  const idOf = (member: number): string => (saved.members[member] as LoggedMember).name
  const events = saved.events
    .map(({ line, ...event }) => ({
      ...event,
      timeMs: event.timeMs + (offsetsMs?.get(idOf(event.observer)) ?? 0),
      // The file may have been written by another program, or before lines were masked.
      ...(line && { line: { ...line, text: storedLine(line.text) } }),
    }))
    .sort((a, b) => a.timeMs - b.timeMs)
  const members = saved.members.map(({ logStartMs, logEndMs, ...member }) =>
    [logStartMs, logEndMs]
      .filter((timeMs) => timeMs !== undefined)
      .map((timeMs) => timeMs + (offsetsMs?.get(member.name) ?? 0))
      .reduce(withLineAt, member),
  )
  const incident = { ...saved, members, events }
  const hosts = [...groupBy(events, ({ observer }) => observer)].map(
    ([member, own]): Host => ({ id: idOf(member), member, namedBy: 'log', events: own.length, missing: [] }),
  )
  return { incident, summary: summaryOf(incident, hosts) }
}

/** The summary of an incident as far as it is known without the log files. */
function summaryOf(incident: Incident, hosts: readonly Host[]): Summary {
  return {
    pools: [incident.system],
    hosts: hosts.toSorted((a, b) => byName(a.id, b.id)),
    mentioned: [],
    zoneless: [],
    firstMs: (incident.events[0] as LoggedEvent).timeMs,
    lastMs: (incident.events.at(-1) as LoggedEvent).timeMs,
    usedLines: 0,
    ignoredLines: 0,
    inversions: inversionsOf(incident),
  }
}

/** Times that lack a year or a date take it from the line before, or else from the most complete line. */
function withDates(events: readonly LogEvent[], year?: number): readonly LogEvent[] {
  if (!events.some(({ missing }) => lacks(missing, 'year'))) return events
  const complete = events.reduce((best, event) => (event.missing < best.missing ? event : best))
  const completeMs = year && lacks(complete.missing, 'year') ? inYear(complete.timeMs, year) : complete.timeMs
  const previousMs = new Map<string, number>()
  return events.map((event) => {
    const host = hostIdOf(event)
    const timeMs = completeTime(
      { ms: event.timeMs, missing: event.missing },
      previousMs.get(host) ?? completeMs,
      previousMs.has(host),
    )
    previousMs.set(host, timeMs)
    return timeMs === event.timeMs ? event : { ...event, timeMs }
  })
}

/** Puts node-9 before node-10. */
function byName(a: string, b: string): number {
  const [one = '', other = ''] = [a, b].map((name) =>
    name.replace(/\d+/g, (digits) => digits.padStart(12, '0')),
  )
  return one < other ? -1 : Number(one > other)
}

/** Sorts pools with accusations first, then those with warnings. Ties go to the most events, with Consul's WAN last. */
function poolsOf({ events }: Logs): LoggedSystem[] {
  const ranked = [...groupBy(events, ({ pool }) => pool)].map(([pool, all]) => {
    const own = all.filter(({ detail }) => detail !== 'already-dead')
    const kinds = [...new Set(own.map(({ kind }) => kind))]
    // A failure from before the logs counts only as a warning.
    const hasWarnings = own.length < all.length || kinds.some((kind) => !ROUTINE.includes(kind))
    const trouble = kinds.some(isAccusation) ? 2 : Number(hasWarnings)
    return { pool, trouble, size: pool === 'consul-wan' ? 0 : own.length }
  })
  return ranked.sort((a, b) => b.trouble - a.trouble || b.size - a.size).map(({ pool }) => pool)
}

const ROUTINE: readonly LoggedEvent['kind'][] = [
  'live',
  'left',
  'removed',
  'started',
  'stopped',
  'cluster-up',
]

/** Replaces names and addresses, and leaves out the lines. Times are kept. */
export function anonymize({ members, events, ...rest }: Incident): Incident {
  return {
    ...rest,
    members: members.map((member, index) => ({ ...member, name: `node-${index + 1}` })),
    events: events.map(({ line: _, ...event }) => event),
  }
}
