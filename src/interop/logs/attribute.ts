/** Works out, from all the lines together, who wrote each and which cluster it is about. */
import {
  isLoggedBelief,
  type LoggedBelief,
  type LoggedEvent,
  type LoggedSystem,
  type LogLine,
} from '../../sim/trace/incident.ts'
import { isFact } from './messages.ts'
import type { Statement } from './parse.ts'
import { LOG_SYSTEMS, mostSpecific } from './systems.ts'
import { wrapsAround } from './time.ts'

export interface LogRecord extends Statement {
  readonly line: LogLine
}

/** An event with its names as written. */
export interface LogEvent
  extends Pick<Statement, 'subject' | 'accuser' | 'alias' | 'writerIs' | 'durationMs' | 'detail'> {
  readonly kind: LoggedEvent['kind']
  readonly timeMs: number
  /** The parts that the written time lacks; see `missingParts`. */
  readonly missing: number
  /** The gossip pool: logs of one host can cover Consul's two and Nomad's. */
  readonly pool: LoggedSystem
  /** The name that the log gives its writer, or else the envelope's label. */
  readonly observer: string | null
  readonly isLabel: boolean
  /** Its file mixes the lines of several hosts, and this one does not say whose it is. */
  readonly isMerged: boolean
  /** Other names and addresses that the writer's log has for it. */
  readonly writerAliases?: ReadonlySet<string>
  readonly line: LogLine
}

/** A host is known by its name or label in the logs, or else by its file's name. */
export const hostIdOf = ({ observer, line }: LogEvent): string => observer ?? line.file

/** `fileSystems` has, for each file, the system whose signature it contains. */
export function attribute(
  files: readonly (readonly LogRecord[])[],
  fileSystems: readonly (LoggedSystem | undefined)[],
): LogEvent[] {
  const all = files.flat()
  const isInWan = wanTest(all)
  const seen = new Set([...fileSystems, ...all.flatMap(({ system, table }) => [system, table])])
  if (seen.delete('consul-wan') || all.some(isInWan)) seen.add('consul')

  return files.flatMap((unordered, index) => {
    const records = oldestFirst(unordered)
    const poolOf = (record: LogRecord): LoggedSystem => {
      const { family } = LOG_SYSTEMS[record.table]
      const general = mostSpecific(seen, family) ?? record.table
      // Only memberlist's users share a host. Redis and Valkey nodes can share a cluster.
      if (family !== 'memberlist') return general
      const system = record.system ?? mostSpecific([fileSystems[index]], family) ?? general
      if (system !== 'consul' && system !== 'consul-wan') return system
      return isInWan(record) ? 'consul-wan' : 'consul'
    }
    const pools = records.map(poolOf)
    return eventsOf(records, pools, byLocalAddress(records, pools, writersOf(records, pools)))
  })
}

/** Sorting would not do: it leaves the lines of one second in the wrong order. */
function oldestFirst(records: readonly LogRecord[]): readonly LogRecord[] {
  const lastMs = new Map<string | undefined, number>()
  let direction = 0
  for (const { label, time } of records) {
    if (time === null) continue
    const stepMs = time.ms - (lastMs.get(label) ?? time.ms)
    direction += Math.sign(wrapsAround(time, stepMs) ? -stepMs : stepMs)
    lastMs.set(label, time.ms)
  }
  if (direction >= 0) return records
  // The subjects of one entry stay in the order in which they were written.
  return records.toSorted((a, b) => b.line.number - a.line.number)
}

/** Older Consul does not name the pool, but in the WAN pool a name ends in its datacenter. */
function wanTest(records: readonly LogRecord[]): (record: LogRecord) => boolean {
  const ofMemberlist = records.filter(({ table }) => LOG_SYSTEMS[table].family === 'memberlist')
  const names = new Set(
    ofMemberlist.flatMap(({ kind, subject }) => (kind === 'datacenter' ? [] : (subject ?? []))),
  )
  const datacenters = new Set(
    ofMemberlist.flatMap(({ kind, subject }) => (kind === 'datacenter' ? (subject ?? []) : [])),
  )
  for (const name of names) {
    const [, host = '', suffix = ''] = /^(.+)\.([a-z][\w-]*)$/i.exec(name) ?? []
    if (names.has(host) || /^dc\d+$/.test(suffix)) datacenters.add(suffix)
  }
  return ({ system, inLan, subject, accuser }) => {
    const name = subject ?? accuser ?? ''
    return (
      system === 'consul-wan' ||
      (!inLan && name.includes('.') && datacenters.has(name.slice(name.lastIndexOf('.') + 1)))
    )
  }
}

/** Each is compared with every member's name. */
const MAX_ALIASES = 8

interface Writer {
  name?: string
  /** Its first name, if that is stable and so applies to earlier lines too. */
  firstName?: string
  readonly byPid: Map<string | undefined, string>
  readonly aliases: Set<string>
  /** It has just started, so the next member to join is itself. */
  starting: boolean
  /** The process ids that have had several stable names. Lines without an id count as one process. */
  readonly shared: Set<string | undefined>
  lastMs: number
  /** Its times step back, as they do where one host's log follows another's. */
  isConcatenated: boolean
}

interface Attribution {
  readonly name?: string
  readonly aliases?: ReadonlySet<string>
  readonly label?: string
  readonly isMerged?: true
}

/** Nameless lines with different local addresses are not one host's. Each address then labels its own lines. */
function byLocalAddress(
  records: readonly LogRecord[],
  pools: readonly LoggedSystem[],
  writers: readonly Attribution[],
): readonly Attribution[] {
  const isNameless = (index: number): boolean => !writers[index]?.name && !records[index]?.label
  const addressAt = (index: number): string | undefined => {
    const { table, own } = records[index] as LogRecord
    return table === 'memberlist' && own !== '0.0.0.0' && own !== '::' ? own : undefined
  }
  // One host may have an address for each pool, for each IP version and for loopback.
  const firstAddresses = new Map<string, string>()
  const isMerged = records.some((_, index) => {
    const address = addressAt(index)
    if (address === undefined || !isNameless(index)) return false
    const network = `${pools[index]} ${address.includes(':')} ${/^(?:127\.|::1$)/.test(address)}`
    if (!firstAddresses.has(network)) firstAddresses.set(network, address)
    return firstAddresses.get(network) !== address
  })
  if (!isMerged) return writers
  return writers.map((writer, index) => {
    if (!isNameless(index)) return writer
    const label = addressAt(index)
    return label === undefined ? { isMerged } : { label }
  })
}

function writersOf(records: readonly LogRecord[], pools: readonly LoggedSystem[]): Attribution[] {
  const writers = new Map<string, Writer>()
  const named = records.map(({ label = '', kind, self, own, subject, table, pid, time }, index) => {
    const pool = pools[index] as LoggedSystem
    const key = `${pool.replace('-wan', '')} ${label}`
    const writer: Writer = writers.get(key) ?? {
      byPid: new Map(),
      aliases: new Set(),
      starting: false,
      shared: new Set(),
      lastMs: -Infinity,
      isConcatenated: false,
    }
    writers.set(key, writer)
    const isOwnJoin = writer.starting && kind === 'live'
    const alias = isOwnJoin && table === 'alertmanager' ? subject : own
    if (alias !== undefined && writer.aliases.size < MAX_ALIASES) writer.aliases.add(alias)
    // A Consul server joins the WAN pool first, as NAME.DATACENTER.
    const ownName = pool === 'consul-wan' ? (name: string) => name.replace(/\.[^.]*$/, '') : String
    const written = self ?? (isOwnJoin && table === 'serf' ? subject : undefined)
    const given = written && ownName(written)
    if (given !== undefined) {
      if (writer.name === undefined && kind !== 'new-name') writer.firstName = given
      if (kind !== 'new-name' && given !== (writer.byPid.get(pid) ?? given)) writer.shared.add(pid)
      writer.name = given
      writer.byPid.set(pid, given)
    }
    writer.starting = kind === 'banner' || (writer.starting && given === undefined && !isLoggedBelief(kind))
    writer.isConcatenated ||= time !== null && time.ms < writer.lastMs - 1000
    writer.lastMs = time?.ms ?? writer.lastMs
    // A process that has not named itself, after another one has, is another node.
    const isOther = pid !== undefined && writer.byPid.size > 0 && !writer.byPid.has(pid)
    return isOther ? {} : { writer, given, name: writer.byPid.get(pid) ?? writer.name }
  })
  return named.map(({ writer, given, name }, index) => {
    const { table, label, pid } = records[index] as LogRecord
    // In a log that merges several nodes by time, the previous line says nothing about this one's writer.
    const isMerged = writer?.shared.has(pid) && (table === 'akka' || (!label && !writer.isConcatenated))
    return isMerged
      ? { name: given, isMerged: true }
      : { name: name ?? writer?.firstName, aliases: writer?.aliases }
  })
}

type Beliefs = Map<LoggedSystem, { readonly kind: LoggedBelief; readonly timeMs: number }>

/** One host cannot reach the same verdict twice within this time. */
const MIN_REPEAT_MS = 10_000
/** No probe takes longer, so a later suspicion shows that the member had come back. */
const MAX_PROBE_MS = 60_000
/** The tables that have one line for each verdict. */
const LOGS_ONCE: readonly LoggedSystem[] = ['memberlist', 'serf', 'cassandra']

function eventsOf(
  records: readonly LogRecord[],
  pools: readonly LoggedSystem[],
  writers: readonly Attribution[],
): LogEvent[] {
  /** By pool, observer and subject, the last belief in each table. */
  const beliefs = new Map<string, Beliefs>()
  const lastPids = new Map<string | undefined, string | undefined>()
  return records.flatMap((record, index) => {
    const { kind, table, time, subject, accuser, alias, writerIs, durationMs, pid, line } = record
    const { name, aliases, label = record.label, isMerged = false } = writers[index] as Attribution
    const isSameProcess = kind === 'demoted' && pid !== undefined && lastPids.get(name ?? label) === pid
    lastPids.set(name ?? label, pid)
    if (time === null || isFact(kind)) return []
    const [pool, observer] = [pools[index] as LoggedSystem, name ?? label ?? null]
    const { family } = LOG_SYSTEMS[pool]
    const key = `${pool} ${observer} ${family === 'cassandra' ? subject?.replace(/^.*\//, '') : subject}`
    const held: Beliefs = (kind !== 'live' && kind !== 'started' && beliefs.get(key)) || new Map()
    beliefs.set(key, held)
    const gone = [...held.values()].find((one) => one.kind === 'left' || one.kind === 'removed')
    let actual = kind
    // A probe that was still under way when the member failed changes no belief.
    const verdict = held.get('serf')
    if (kind === 'suspect' && verdict?.kind === 'dead' && time.ms - verdict.timeMs <= MAX_PROBE_MS)
      actual = 'probe-failed'
    // Cassandra and ScyllaDB mark a member as down in the course of removing it.
    if (kind === 'dead' && family === 'cassandra' && gone) actual = gone.kind
    const before = held.get(table)
    const isRepeat = actual === 'dead' && before?.kind === 'dead' && time.ms - before.timeMs < MIN_REPEAT_MS
    if (isLoggedBelief(actual) && actual !== 'suspect') held.set(table, { kind: actual, timeMs: time.ms })
    const event: LogEvent = {
      kind: actual,
      timeMs: time.ms,
      missing: time.missing,
      pool,
      observer,
      isLabel: name === undefined && label !== undefined,
      isMerged,
      writerAliases: aliases,
      subject,
      accuser,
      alias,
      writerIs,
      durationMs,
      detail: isSameProcess ? 'same-process' : record.detail,
      line,
    }
    // The file merges several hosts, so another member agrees.
    const isConfirmed = isRepeat && observer === null && LOGS_ONCE.includes(table)
    return isConfirmed ? [event, { ...event, kind: 'accused' }] : event
  })
}
