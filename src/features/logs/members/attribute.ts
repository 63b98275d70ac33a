/**
 * Works out who wrote each line, and which gossip pool it is about. This needs the whole file, because a writer may
 * name itself in a single line. Where the lines leave doubt, the writer is unknown.
 */

import { groupBy } from '../../../sim/core/lists.ts'
import {
  isLoggedBelief,
  type LoggedBelief,
  type LoggedEvent,
  type LoggedSystem,
  type LogLine,
} from '../../../sim/trace/incident.ts'
import { EPISODE_GAP_MS, MIN_REPEAT_MS } from '../findings/accusations.ts'
import { withPeerStartsInDoubt } from '../parsing/cassandra-starts.ts'
import { isFact } from '../parsing/messages.ts'
import type { LogRecord, Statement } from '../parsing/parse.ts'
import { LOG_SYSTEMS, mostSpecific } from '../parsing/systems.ts'
import { type ClockStep, oldestFirst, withSteadyClocks } from '../time/clock-steps.ts'
import { rotationInGrep } from './rotation.ts'

/** An event with its names as written. */
export interface LogEvent
  extends Pick<Statement, 'subject' | 'accuser' | 'alias' | 'writerIs' | 'durationMs' | 'detail'> {
  readonly kind: LoggedEvent['kind']
  readonly timeMs: number
  /** The parts that the written time lacks; see `missingParts`. */
  readonly missing: number
  /** The abbreviation of its zone, unless the user has given that an offset. */
  readonly zone?: string
  /** The gossip pool. One host's log can cover several: Consul's LAN, Consul's WAN and Nomad's. */
  readonly pool: LoggedSystem
  /** The name that the log gives its writer, or else the envelope's label. */
  readonly observer: string | null
  readonly isLabel: boolean
  /** Its file mixes the lines of several hosts, and this one does not say whose it is. */
  readonly isMerged: boolean
  /** Other names and addresses that the writer's log has for it. */
  readonly writerAliases?: ReadonlySet<string>
  /** The file by which its log is known: the line's own file, or the newest one if the log was rotated. */
  readonly log: string
  readonly line: LogLine
}

/** A host is known by its name or label in the logs, or else by its file's name. */
export const hostIdOf = ({ observer, log }: LogEvent): string => observer ?? log

interface ParsedFile {
  readonly name: string
  readonly records: readonly LogRecord[]
  /** The system whose signature it contains. */
  readonly system?: LoggedSystem
}

interface AttributedFile {
  readonly events: LogEvent[]
  readonly clockStep?: ClockStep
  readonly unordered?: LogLine
}

/** Each log has one file, or several from the oldest to the newest. Returns the results by the files' names. */
export function attribute(logs: readonly (readonly ParsedFile[])[]): Map<string, AttributedFile> {
  const all = logs.flat().flatMap(({ records }) => records)
  const fileSystems = logs.flat().map(({ system }) => system)
  const isInWan = wanTest(all)
  const seen = new Set([...fileSystems, ...all.flatMap(({ system, table }) => [system, table])])
  if (seen.delete('consul-wan') || all.some(isInWan)) seen.add('consul')

  function poolOf(record: LogRecord, file: ParsedFile): LoggedSystem {
    const { family } = LOG_SYSTEMS[record.table]
    const general = mostSpecific(seen, family) ?? record.table
    // Several programs that use memberlist can run on one host, so each line needs its own pool. Any other family has
    // one pool, even if it mixes Redis and Valkey nodes.
    if (family !== 'memberlist') return general
    const system = record.system ?? mostSpecific([file.system], family) ?? general
    if (system !== 'consul' && system !== 'consul-wan') return system
    return isInWan(record) ? 'consul-wan' : 'consul'
  }

  const attributed = new Map<string, AttributedFile>()
  for (const log of logs) {
    const files = log.map((file) => {
      const records = oldestFirst(file.records)
      const pools = records.map((record) => poolOf(record, file))
      return { name: file.name, pools, records: byProcess(records, pools) }
    })
    const ofLog = writersOf(
      files.flatMap(({ records }) => records),
      files.flatMap(({ pools }) => pools),
    )
    let start = 0
    for (const { name: file, pools, records } of files) {
      const writers = byLocalAddress(records, pools, ofLog.slice(start, start + records.length))
      start += records.length
      const clocks = records.map(({ label, section, isExported, line }, at) => {
        const { name, isMerged } = writers[at] as Attribution
        const writer = name ?? label
        // grep lists a log's newest file before the older ones.
        const id = `${pools[at]} ${section} ${writer} ${rotationInGrep(line.text)}`
        return isMerged || isExported ? null : { id, isOneHost: !!writer }
      })
      const { steady, ...steps } = withSteadyClocks(records, clocks)
      const events = eventsOf(withPeerStartsInDoubt(steady), pools, writers, log.at(-1)?.name ?? file)
      attributed.set(file, { events, ...steps })
    }
  }
  return attributed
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

/** A writer's aliases are limited, because each one is compared with every member's name. */
const MAX_ALIASES = 8

interface Writer {
  name?: string
  /** The first name that it logged. Unless the name changes at each start, it also applies to the earlier lines. */
  firstName?: string
  readonly byPid: Map<string | undefined, string>
  readonly aliases: Set<string>
  /** It has just started, so the next member to join is itself. */
  starting: boolean
  /** The process ids that logged more than one name, which shows that the file mixes hosts. No id counts as one id. */
  readonly shared: Set<string | undefined>
  lastMs: number
  /** Its times step back, which suggests that several hosts' logs were joined end to end, not interleaved. */
  isConcatenated: boolean
}

interface Attribution {
  readonly name?: string
  readonly aliases?: ReadonlySet<string>
  /** Replaces the line's own label. Null if that label cannot be right. */
  readonly label?: string | null
  readonly isMerged?: true
}

/** Whether a line shows its writer starting. A Serf agent logs its own join only when it starts. */
const showsStart = ({ kind, writerIs, table, subject, label }: LogRecord): boolean =>
  kind === 'banner' ||
  kind === 'name' ||
  (kind === 'started' && writerIs === 'subject') ||
  (kind === 'live' && table === 'serf' && `${subject}.`.startsWith(`${label}.`))

/**
 * Processes that log during the same period are different writers, so each gets a label with its id. A start line
 * begins a new period, because a service often gets an earlier id again after a reboot.
 */
function byProcess(records: readonly LogRecord[], pools: readonly LoggedSystem[]): readonly LogRecord[] {
  const keyAt = (index: number): string => `${pools[index]} ${records[index]?.label}`
  const periods: { host: string; pid: string; firstMs: number; lastMs: number }[] = []
  const current = new Map<string, (typeof periods)[number]>()
  for (const [index, record] of records.entries()) {
    const [{ pid, time }, host] = [record, keyAt(index)]
    if (pid === undefined || time === null) continue
    const period = showsStart(record) ? undefined : current.get(`${host} ${pid}`)
    if (period) {
      period.firstMs = Math.min(period.firstMs, time.ms)
      period.lastMs = Math.max(period.lastMs, time.ms)
    } else {
      const started = { host, pid, firstMs: time.ms, lastMs: time.ms }
      periods.push(started)
      current.set(`${host} ${pid}`, started)
    }
  }
  periods.sort((a, b) => a.firstMs - b.firstMs || a.lastMs - b.lastMs)
  const hosts = groupBy(periods, ({ host }) => host)
  for (const [host, own] of hosts) {
    const overlaps = own.some(
      (one, at) => one.pid !== own[at + 1]?.pid && one.lastMs > (own[at + 1]?.firstMs ?? Infinity),
    )
    if (!overlaps) hosts.delete(host)
  }
  return records.map((record, index) => {
    const { label, pid } = record
    if (pid === undefined || !hosts.has(keyAt(index))) return record
    return { ...record, label: label === undefined ? `pid ${pid}` : `${label} pid ${pid}` }
  })
}

/**
 * Detects a file that mixes several hosts, by its headings or by different local addresses in network errors. In such a
 * file, a line without a writer is labelled with its local address, or else marked as merged.
 */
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
  const hasSections = records[0]?.section !== records.at(-1)?.section
  const hasAddresses = records.some((_, index) => {
    const address = addressAt(index)
    if (address === undefined || !isNameless(index)) return false
    const network = `${pools[index]} ${address.includes(':')} ${/^(?:127\.|::1$)/.test(address)}`
    if (!firstAddresses.has(network)) firstAddresses.set(network, address)
    return firstAddresses.get(network) !== address
  })
  if (!hasSections && !hasAddresses) return writers
  return writers.map((writer, index) => {
    if (!isNameless(index)) return writer
    const label = addressAt(index)
    return label === undefined ? { isMerged: true } : { label }
  })
}

/** The systems in which a host never reports its own failure. Alertmanager, Cassandra and Akka do so when they stop. */
const NEVER_ACCUSES_ITSELF: readonly LoggedSystem[] = ['memberlist', 'serf', 'redis']

function writersOf(records: readonly LogRecord[], pools: readonly LoggedSystem[]): Attribution[] {
  const writers = new Map<string, Writer>()
  const named = records.map(({ label, section, kind, self, own, subject, table, pid, time }, index) => {
    const pool = pools[index] as LoggedSystem
    const key = `${pool.replace('-wan', '')} ${label ?? section}`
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
    // If another Redis process has logged its node id and this one has not, this one may be a different node.
    const isOther = table === 'redis' && pid !== undefined && writer.byPid.size > 0 && !writer.byPid.has(pid)
    return isOther ? {} : { writer, given, name: writer.byPid.get(pid) ?? writer.name }
  })
  /**
   * The writers that seem to accuse themselves, which shows that another host's lines have begun. They stay unknown
   * until they log their name again.
   */
  const inDoubt = new Set<string>()
  return named.map(({ writer, given, name = writer?.firstName }, index) => {
    const { table, label, section, pid, kind, subject } = records[index] as LogRecord
    // In a log that merges several nodes by time, the previous line says nothing about this one's writer.
    const isMerged = writer?.shared.has(pid) && (table === 'akka' || (!label && !writer.isConcatenated))
    if (isMerged) return { name: given, isMerged: true }
    const key = `${section} ${name ?? label}`
    const isAccusation = (kind === 'suspect' || kind === 'dead') && NEVER_ACCUSES_ITSELF.includes(table)
    if (isAccusation && subject === (name ?? label)) inDoubt.add(key)
    if (given !== undefined) inDoubt.delete(key)
    return inDoubt.has(key) ? { label: null, isMerged: true } : { name, aliases: writer?.aliases }
  })
}

type Beliefs = Map<LoggedSystem, { readonly kind: LoggedBelief; readonly timeMs: number }>

/**
 * The longest that a probe takes. A suspicion later than this after a verdict is a new one, not the end of an old
 * probe.
 */
const MAX_PROBE_MS = 60_000
/** The systems that log each verdict exactly once. */
const LOGS_ONCE: readonly LoggedSystem[] = ['memberlist', 'serf', 'cassandra']

/**
 * Whether a log that treats a member as failed lacks the line about that failure. Soon after a return, such a line may
 * only be out of order, or from another host of a merged file.
 */
function isFailureMissing(held: Beliefs, nowMs: number): boolean {
  return [...held.values()].every(({ kind, timeMs }) => kind === 'live' && nowMs - timeMs > EPISODE_GAP_MS)
}

function eventsOf(
  records: readonly LogRecord[],
  pools: readonly LoggedSystem[],
  writers: readonly Attribution[],
  log: string,
): LogEvent[] {
  /** For each pool, observer and subject, the last belief that each layer (memberlist, Serf, Consul) has logged. */
  const beliefs = new Map<string, Beliefs>()
  return records.flatMap((record, index) => {
    const { kind, table, time, subject, accuser, alias, writerIs, durationMs, line } = record
    const { name, aliases, label = record.label, isMerged = false } = writers[index] as Attribution
    if (time === null || isFact(kind)) return []
    const [pool, observer] = [pools[index] as LoggedSystem, name ?? label ?? null]
    const { family } = LOG_SYSTEMS[pool]
    const key = `${pool} ${observer} ${family === 'cassandra' ? subject?.replace(/^.*\//, '') : subject}`
    const held: Beliefs = (kind !== 'live' && kind !== 'started' && beliefs.get(key)) || new Map()
    beliefs.set(key, held)
    if (record.detail === 'already-dead' && !isFailureMissing(held, time.ms)) return []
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
      zone: time.zone,
      pool,
      observer,
      isLabel: name === undefined && observer !== null,
      isMerged,
      writerAliases: aliases,
      subject,
      accuser,
      alias,
      writerIs,
      durationMs,
      detail: actual === 'probe-failed' && kind === 'suspect' ? 'restated' : record.detail,
      log,
      line,
    }
    // A host logs a verdict only once, so a repeat in a file without writers comes from a second accuser.
    const isConfirmed = isRepeat && observer === null && LOGS_ONCE.includes(table)
    return isConfirmed ? [event, { ...event, kind: 'accused' }] : event
  })
}
