/** Incidents whose cause is known, and the parts of their logs that people paste. */
import { readdirSync, readFileSync } from 'node:fs'

export const CAUSES = [
  'healthy',
  'crash',
  'short-pause',
  'long-pause',
  'leave',
  'rolling-restart',
  'partition',
  'one-way',
  'udp-blocked',
  'slow-accuser',
] as const

/** web-2 fails, and web-4 fails soon after. A healthy host's log then accuses several members. */
export const CONSECUTIVE = ['two-crashes', 'two-pauses'] as const

/** By host, its lines. */
export type HostLogs = Record<string, string[]>

export interface KnownIncident {
  readonly name: string
  readonly cause: (typeof CAUSES | typeof CONSECUTIVE)[number]
  readonly logs: HostLogs
}

/** The hosts at which the fault is. */
export function faultyHosts({ cause, logs }: KnownIncident): string[] {
  if (cause === 'rolling-restart') return Object.keys(logs)
  if (cause === 'two-crashes' || cause === 'two-pauses') return ['web-2', 'web-4']
  return cause === 'healthy' ? [] : cause === 'partition' ? ['web-1', 'web-2'] : ['web-2']
}

/** What `record.sh` wrote. */
export function recordedIncidents(): KnownIncident[] {
  const folder = new URL('./recorded/', import.meta.url)
  return readdirSync(folder).map((name) => {
    const parts = readFileSync(new URL(name, folder), 'utf8').split(/^==> (?=web-\d+\.log <==)/m)
    const logs = parts.slice(1).map((part) => [part.split('.', 1)[0], part.trim().split(/\r?\n/).slice(1)])
    return { name, cause: CAUSES.find((cause) => name.includes(cause)), logs: Object.fromEntries(logs) }
  })
}

/** The time of day of a line in ms, or NaN. */
export function timeOf(line: string): number {
  const [, hours, minutes, seconds] = / (\d\d):(\d\d):([\d.]+) /.exec(line) ?? []
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000
}

export const ACCUSATION = /Suspect |Marking |EventMemberFailed|Refuting a (suspect|dead)|FAIL message/
/** Any line that a fault or a planned operation causes. */
export const SYMPTOM = new RegExp(
  `${ACCUSATION.source}|Was able to|MemberLeave|requested shutdown|changed: fail`,
)

/** The lines that remain, and the files in which they are given. */
export interface Excerpt {
  readonly logs: HostLogs
  readonly files: Record<string, string>
}

function filtered(all: HostLogs, keep: (line: string, host: string) => boolean): Excerpt {
  const logs = Object.entries(all)
    .map(([host, lines]) => [host, lines.filter((line) => keep(line, host))] as const)
    .filter(([, lines]) => lines.length > 0)
  return {
    logs: Object.fromEntries(logs),
    files: Object.fromEntries(logs.map(([host, lines]) => [`${host}.log`, lines.join('\n')])),
  }
}

function merged(all: HostLogs, prefixOf: (host: string) => string): Excerpt {
  const { logs } = filtered(all, (line) => timeOf(line) >= 0)
  const lines = Object.entries(logs).flatMap(([host, own]) => own.map((line) => prefixOf(host) + line))
  const timed = lines.map((line) => ({ line, timeMs: timeOf(line) })).sort((a, b) => a.timeMs - b.timeMs)
  return { logs, files: { 'all.log': timed.map(({ line }) => line).join('\n') } }
}

/** Halfway between the first symptom and the last. */
function middleOf(logs: HostLogs): number {
  const times = Object.values(logs).flatMap((lines) => lines.filter((line) => SYMPTOM.test(line)).map(timeOf))
  return (Math.min(...times) + Math.max(...times)) / 2
}

export const EXCERPTS: Record<string, (logs: HostLogs) => Excerpt[]> = {
  Complete: (logs) => [filtered(logs, () => true)],
  'One host': (logs) => ['web-2', 'web-3'].map((one) => filtered(logs, (_, host) => host === one)),
  'Merged, with hosts': (logs) => [merged(logs, (host) => `${host} | `)],
  'Merged, without hosts': (logs) => [merged(logs, () => '')],
  'Start missing': (logs) => {
    const fromMs = middleOf(logs)
    return [filtered(logs, (line) => timeOf(line) >= fromMs)]
  },
  'End missing': (logs) => {
    const toMs = middleOf(logs)
    return [filtered(logs, (line) => !(timeOf(line) > toMs))]
  },
  '`grep -i fail`': (logs) => [filtered(logs, (line) => /fail/i.test(line))],
}
