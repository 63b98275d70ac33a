/** Who held whom to be suspect or dead, and whether by its own probes or on another's word. */
import type { Incident, LoggedEvent } from '../../sim/trace/incident.ts'
import { LOG_SYSTEMS } from './systems.ts'

/** An event with its index among the incident's events. */
export type Indexed = LoggedEvent & { readonly event: number }

export interface Accusation {
  /** An index into the incident's events. */
  readonly event: number
  readonly timeMs: number
  /** Null if the subject refutes an accusation without saying whose. */
  readonly accuser: number | null
  readonly subject: number
  /** The accuser's own detector raised it. */
  readonly firstHand: boolean
  /** Other members, which the line does not name, agree: memberlist's confirmations, or Redis's quorum. */
  readonly isConfirmed: boolean
}

/** Accusations further apart than this belong to different outages. */
export const EPISODE_GAP_MS = 120_000

/** Cassandra logs a member as down just before it logs why. */
const STOP_LAG_MS = 1000
/** Accusations of the old process still circulate for this long after a restart. */
export const RESTART_LAG_MS = 10_000

export const isAccusation = (kind: string): boolean =>
  kind === 'suspect' || kind === 'dead' || kind === 'accused'

export function eventsWhere({ events }: Incident, test: (event: LoggedEvent) => boolean): Indexed[] {
  return events.flatMap((one, event) => (test(one) ? { ...one, event } : []))
}

/** The member that an event is about. */
export const memberOf = ({ subject, observer }: LoggedEvent): number => subject ?? observer

/** Leaves, shutdowns and removals that somebody asked for. */
export function departuresOf(incident: Incident): Indexed[] {
  const { system } = incident
  // Akka stops a member because it was downed, and only ScyllaDB removes none by itself.
  const isAkka = LOG_SYSTEMS[system].family === 'akka'
  return eventsWhere(
    incident,
    ({ kind }) =>
      kind === 'left' || (kind === 'stopped' && !isAkka) || (kind === 'removed' && system === 'scylla'),
  )
}

/** In order of time. Those against a member that is away on purpose are left out. */
export function accusationsOf(incident: Incident): Accusation[] {
  const { family } = LOG_SYSTEMS[incident.system]
  const departures = groupBy(departuresOf(incident), memberOf)
  const returns = groupBy(
    eventsWhere(incident, ({ kind }) => kind === 'live' || kind === 'started'),
    memberOf,
  )
  function isAway(member: number, timeMs: number): boolean {
    const own = departures.get(member) ?? []
    const last = own[indexFrom(own, timeMs + STOP_LAG_MS + 1) - 1]
    if (last === undefined || timeMs - last.timeMs > EPISODE_GAP_MS) return false
    return !firstBetween(returns.get(member), last.timeMs + 1, timeMs - RESTART_LAG_MS)
  }
  return incident.events.flatMap(({ kind, timeMs, observer, subject, accuser }, event) => {
    if (subject === null || !isAccusation(kind) || isAway(subject, timeMs)) return []
    const by = kind === 'accused' ? (accuser ?? observer) : observer
    const isConfirmed =
      kind === 'accused' ? accuser === undefined && by !== subject : kind === 'dead' && family === 'redis'
    // In Cassandra every node reaches its own verdict, and in Redis one that counts a quorum.
    const firstHand =
      kind !== 'dead' || family === 'cassandra' || (family === 'redis' && accuser === undefined)
    return { event, timeMs, accuser: by === subject ? null : by, subject, firstHand, isConfirmed }
  })
}

export const distinct = (values: readonly number[]): number[] => [...new Set(values)].sort((a, b) => a - b)
export const accusersIn = (list: readonly Accusation[]): number[] =>
  distinct(list.flatMap(({ accuser }) => accuser ?? []))
export const evidenceIn = (list: readonly { readonly event: number }[]): number[] =>
  distinct(list.map(({ event }) => event))

/** The first of the largest items. */
export function largest<T>(items: readonly T[], size: (item: T) => number): T | undefined {
  const sizes = items.map(size)
  return items[sizes.indexOf(sizes.reduce((a, b) => Math.max(a, b), 0))]
}

/** Cuts accusations, which are in order of time, at each long gap. */
export function episodesOf(accusations: readonly Accusation[]): Accusation[][] {
  const episodes: Accusation[][] = []
  for (const [index, accusation] of accusations.entries()) {
    if (accusation.timeMs - (accusations[index - 1]?.timeMs ?? -Infinity) > EPISODE_GAP_MS) episodes.push([])
    episodes.at(-1)?.push(accusation)
  }
  return episodes
}

/** The first of the items, which are in order of time, that lies between two times. */
export function firstBetween<T extends { readonly timeMs: number }>(
  list: readonly T[] | undefined,
  fromMs: number,
  toMs = Infinity,
): T | undefined {
  const first = list?.[indexFrom(list, fromMs)]
  return first && first.timeMs <= toMs ? first : undefined
}

/** How many of the items, which are in order of time, lie before a time. */
export function indexFrom(items: readonly { readonly timeMs: number }[], fromMs: number): number {
  let [low, high] = [0, items.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((items[middle]?.timeMs as number) < fromMs) low = middle + 1
    else high = middle
  }
  return low
}

/** `Map.groupBy`, which Node 20 lacks. */
export function groupBy<T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>()
  for (const item of items) {
    const key = keyOf(item)
    const group = groups.get(key)
    if (group) group.push(item)
    else groups.set(key, [item])
  }
  return groups
}
