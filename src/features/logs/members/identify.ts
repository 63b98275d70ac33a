/** Works out which names stand for one member: a container's label is rarely the name that it gossips under. */

import { groupBy, indexFrom } from '../../../sim/core/lists.ts'
import { TOGETHER_MS } from '../findings/accusations.ts'
import type { Family } from '../parsing/systems.ts'
import { hostIdOf, type LogEvent } from './attribute.ts'

export interface NamedWriter {
  readonly name: string
  readonly file: string
  readonly label?: string
  /** The names of the other files, so that `redisHostNames` can tell whether this file's name is distinctive. */
  readonly otherFiles: readonly string[]
}

type Rename = (name: string) => string

/** Cassandra and ScyllaDB write one member as IP, IP:PORT, HOST/IP or HOST. Returns a function that maps all of them to one. */
export function canonicalNames(events: readonly LogEvent[]): Rename {
  // A label such as grep's `alder/system` has a slash too.
  const addressOf = (name: string): string => name.replace(/^.*\/(?=\d+\.\d|\[|[\da-f]*:)/, '')
  const written = [...new Set(events.flatMap(({ subject }) => subject ?? []))]
  const byHost = new Map(
    written.filter((name) => name.includes('/')).map((name) => [name.split('/')[0], addressOf(name)]),
  )
  const withPort = groupBy(
    [...new Set(written.map(addressOf))].filter((address) => /^(?:[\d.]+|\[.*\]):\d+$/.test(address)),
    (address) => address.replace(/^\[|\]?:\d+$/g, ''),
  )
  return (name) => {
    const address = byHost.get(name) ?? addressOf(name)
    return only(withPort.get(address) ?? []) ?? address
  }
}

/** Loki, Mimir and Tempo append a new random suffix to the pod's name at each start. */
const RANDOM_SUFFIX = /-[0-9a-f]{8}$/

/** For a pod that has had several names, maps each name to the pod and the number of its process, counted from 1. */
export function podProcesses(events: readonly LogEvent[]): Map<string, { pod: string; process: number }> {
  const spans = new Map<string, { name: string; firstMs: number; aliveMs: number; rankMs: number }>()
  for (const { observer, subject, accuser, kind, timeMs } of events)
    for (const name of [subject, accuser, observer]) {
      if (!name || !RANDOM_SUFFIX.test(name)) continue
      const span = spans.get(name) ?? { name, firstMs: timeMs, aliveMs: -Infinity, rankMs: timeMs }
      if (name === observer || (name === subject && kind === 'live')) {
        span.aliveMs = timeMs
        // Rank a start line later, because the old process is often first accused just after the new one has started.
        span.rankMs = Math.max(span.rankMs, kind === 'started' ? timeMs + TOGETHER_MS : timeMs)
      }
      spans.set(name, span)
    }
  const pods = groupBy([...spans.values()], ({ name }) => name.replace(RANDOM_SUFFIX, ''))
  return new Map(
    [...pods].flatMap(([pod, own]) => {
      own.sort((a, b) => a.rankMs - b.rankMs)
      // Names that are in use at the same time belong to different pods that happen to share a prefix.
      const isOnePod = own.every(({ firstMs }, index) => (own[index - 1]?.aliveMs ?? -Infinity) < firstMs)
      return own.length > 1 && isOnePod
        ? own.map(({ name }, index) => [name, { pod, process: index + 1 }])
        : []
    }),
  )
}

/**
 * Maps Redis node ids, which are hard to read, to the node's label, or to its file's name if each node has its own
 * file.
 */
export function redisHostNames(writers: readonly NamedWriter[]): Map<string, string> {
  const byFile = groupBy(writers, ({ file }) => file)
  const names = new Map<string, string>()
  // Try the file's name first (index 2 of `namesInFileName`), then its folder, for files that all have the same name.
  for (const choice of [2, 0]) {
    const nameOf = ({ file, label, otherFiles }: NamedWriter): string | undefined => {
      if (label !== undefined || byFile.get(file)?.length !== 1) return label
      const name = namesInFileName(file)[choice]
      return otherFiles.some((other) => namesInFileName(other)[choice] !== name) ? name : undefined
    }
    for (const [name, [writer, other]] of groupBy(writers, nameOf))
      if (name && writer && !other && !names.has(writer.name) && !NOT_A_NAME.test(name))
        names.set(writer.name, name)
  }
  return names
}

const NOT_A_NAME = /^(?:pasted|standard input|(?:redis|valkey)(?:-server)?|logs?)$/

/**
 * Returns the member name that belongs to a host, such as `alder.dc1` for `alder`, or `ingester-1-9855036a` for
 * `ingester-1`.
 */
export function memberNamed(host: string, mentioned: ReadonlySet<string>): string {
  const inPath = [host, ...host.split('/').reverse()].find((part) => mentioned.has(part))
  if (inPath !== undefined) return inPath
  const matches = [...mentioned].filter(
    (name) =>
      (name.startsWith(host) && /^(?:\.[a-z]|-[0-9a-f]{8,12}$)/i.test(name.slice(host.length))) ||
      (/^[a-z]/i.test(name) && host.startsWith(`${name}.`)),
  )
  return matches.length === 1 ? (matches[0] as string) : host
}

/** The value, if there is exactly one. */
function only<T>(values: Iterable<T>): T | undefined {
  const distinct = [...new Set(values)]
  return distinct.length === 1 ? distinct[0] : undefined
}

/** The kinds of event that a host logs only about other members, and never about itself. */
const ABOUT_OTHERS = ['suspect', 'dead', 'accused', 'probe-failed', 'late-reply', 'tcp-only', 'tcp-failed']

/**
 * Infers the member behind each host that no line names, from its aliases, its file's name, or the timing of
 * accusations. A host is left out if the clues disagree. `events` must be sorted by time.
 */
export function inferWriters(
  events: readonly LogEvent[],
  family: Family,
  mentioned: ReadonlySet<string>,
  canonical: Rename,
): Map<string, string> {
  const byAlias = groupBy(
    // Many agents may share the loopback address.
    events.filter(({ alias }) => alias !== undefined && !/^(?:127\.|::1$)/.test(alias)),
    ({ alias = '' }) => alias.replace(/^([\d.]+):\d+$/, '$1'),
  )
  const owners = new Map([...byAlias].map(([alias, own]) => [alias, only(own.map(({ subject }) => subject))]))
  const known = new Map<string, string>()
  const open = new Map<string, ReadonlySet<string>>()
  const inferred = new Map<string, string>()
  for (const [id, own] of groupBy(events, hostIdOf)) {
    const { observer, isLabel } = own[0] as LogEvent
    // A file that mixes several hosts' lines is no single member.
    if (observer === null && own.some(({ isMerged }) => isMerged)) continue
    const name = observer === null ? id : memberNamed(canonical(observer), mentioned)
    if (observer !== null && (mentioned.has(name) || !isLabel)) {
      known.set(id, name)
      continue
    }
    const others = new Set(
      own.flatMap(({ kind, subject, accuser }) => [
        ...(subject !== undefined && ABOUT_OTHERS.includes(kind) ? [canonical(subject)] : []),
        ...(accuser !== undefined && family === 'redis' ? [accuser] : []),
      ]),
    )
    const aliases = [
      ...(observer === null ? namesInFileName(id) : id.split('/')),
      ...[...new Set(own.map(({ writerAliases }) => writerAliases))].flatMap((set) => [...(set ?? [])]),
      ...new Set(disputedNames(own)),
      ...new Set(stoppedNames(own)),
    ]
    const member = only(
      aliases
        // Cloud hosts are named after their address, as in ip-10-0-0-1.
        .map((alias) => owners.get(alias.replace(/^ip-(\d+)-(\d+)-(\d+)-(\d+)\b.*/, '$1.$2.$3.$4')) ?? alias)
        .map((alias) => memberNamed(canonical(alias), mentioned))
        .filter((one) => mentioned.has(one) && !others.has(one)),
    )
    if (member === undefined) open.set(id, others)
    else inferred.set(id, member)
  }
  if (open.size === 0 || (family !== 'redis' && family !== 'memberlist')) return inferred
  return new Map([...inferred, ...byTiming(events, family, new Map([...known, ...inferred]), open)])
}

/**
 * Guesses host names from a path: the folder, the base name, and the base name without a word such as "consul". For
 * example, `alder/system.log`, `alder.log.1.gz` and `consul-alder.txt` all suggest `alder`.
 */
export function namesInFileName(file: string): string[] {
  const stem = file.replace(/\.(?:log|txt|out|json|gz)\b.*/, '')
  const program = '(?:consul|nomad|serf|redis|valkey|system|logs?)'
  const [name = '', folder = ''] = stem.split(/[/\\]/).reverse()
  return [folder, name, name.replace(new RegExp(`^${program}[-_.](?!\\d+$)|[-_.]${program}$`), '')]
}

/** Finds the writer's name in a name conflict: memberlist logs the name, and then Serf logs that it is the writer's own. */
function disputedNames(own: readonly LogEvent[]): string[] {
  return own.flatMap(({ kind, writerIs, timeMs }, index) => {
    const before = own[index - 1]
    const follows = kind === 'conflict' && before?.kind === 'conflict' && timeMs - before.timeMs <= 1000
    return follows && writerIs === 'subject' ? (before.subject ?? []) : []
  })
}

/** Finds the writer's name in a shutdown: Cassandra announces its own, and then logs it by name, as it would a peer's. */
function stoppedNames(own: readonly LogEvent[]): string[] {
  let announcedMs = -Infinity
  return own.flatMap(({ kind, writerIs, subject, timeMs }) => {
    if (kind !== 'stopped') return []
    if (writerIs === 'subject') announcedMs = timeMs
    return timeMs - announcedMs <= 1000 ? (subject ?? []) : []
  })
}

/** How long an accusation takes to be answered or passed on. */
const REACTION_MS = { memberlist: 5000, redis: 1000 }
const CLOCK_SLACK_MS = 1000
/** With more accusations than this at once, timing cannot single out one of them. */
const MAX_CANDIDATES = 20

/**
 * Identifies hosts by timing. A line such as "Refuting a suspect message (from: b)" answers an accusation in b's log.
 * If exactly one accusation in the other logs fits in time, its writer is b. In memberlist, its subject is then the
 * host that refutes. `open` maps each unidentified host to the members that it cannot be.
 */
function byTiming(
  events: readonly LogEvent[],
  family: keyof typeof REACTION_MS,
  known: ReadonlyMap<string, string>,
  open: ReadonlyMap<string, ReadonlySet<string>>,
): [host: string, member: string][] {
  const suspected = new Set<string>()
  const causes = events.filter((event) => {
    if (family === 'redis') return event.kind === 'dead' && event.accuser === undefined
    const pair = `${hostIdOf(event)} ${event.subject}`
    if (event.kind === 'suspect') suspected.add(pair)
    return (event.kind === 'suspect' || event.kind === 'dead') && suspected.has(pair)
  })
  const taken = new Set(known.values())
  const mayBe = (host: string, member: string): boolean =>
    known.has(host) ? known.get(host) === member : !taken.has(member) && !open.get(host)?.has(member)

  const votes: [host: string, member: string][] = []
  for (const effect of events) {
    const { kind, accuser, timeMs } = effect
    if (accuser === undefined || (family === 'redis' && kind !== 'dead')) continue
    const host = hostIdOf(effect)
    const from = indexFrom(causes, timeMs - REACTION_MS[family])
    const to = indexFrom(causes, timeMs + CLOCK_SLACK_MS + 1)
    const fitting = (to - from > MAX_CANDIDATES ? [] : causes.slice(from, to)).filter((cause) => {
      const { subject = '' } = cause
      const isAbout = family === 'redis' ? subject === effect.subject : mayBe(host, subject)
      return isAbout && subject !== accuser && hostIdOf(cause) !== host && mayBe(hostIdOf(cause), accuser)
    })
    const [writer, subject] = [only(fitting.map(hostIdOf)), only(fitting.map((cause) => cause.subject))]
    if (writer === undefined || subject === undefined) continue
    votes.push([writer, accuser])
    if (family === 'memberlist') votes.push([host, subject])
  }
  const hostOf = new Map(
    [...groupBy(votes, ([, member]) => member)].map(([member, own]) => [member, only(own.map(([id]) => id))]),
  )
  return [...groupBy(votes, ([host]) => host)].flatMap(([host, own]): [string, string][] => {
    const member = only(own.map(([, one]) => one))
    return member !== undefined && open.has(host) && hostOf.get(member) === host ? [[host, member]] : []
  })
}
