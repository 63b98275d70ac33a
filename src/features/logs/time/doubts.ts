/**
 * Finds the first time that the logs leave open and that an outage may depend on. The command refuses such logs and the
 * page asks, because a wrong guess splits an outage in two or changes its length.
 */
import { groupBy } from '../../../sim/core/lists.ts'
import { isLoggedBelief, type LogLine } from '../../../sim/trace/incident.ts'
import { isAccusation } from '../findings/accusations.ts'
import { type Corrections, correctedEvents } from '../incident.ts'
import type { Logs } from '../read.ts'
import { type ClockDoubt, clockDoubtOf, type Reading } from './clock-doubts.ts'
import { type DateOrder, isoOf, lacks, ZONE_STEP_MS } from './time.ts'
import { minutesOfName, ZONE_OFFSETS } from './zones.ts'

export type TimeDoubt = { readonly line: LogLine } & (
  | { readonly kind: 'dates'; readonly orders: readonly DateOrder[] }
  /**
   * `names` has the abbreviation, or else the hosts whose times have no zone. With `fittingMinutes` as their offset from
   * UTC, their outages coincide with those in the other logs.
   */
  | {
      readonly kind: 'zone-name' | 'zone'
      readonly names: readonly string[]
      readonly fittingMinutes?: number
    }
  /** No time has a zone, so the logs show only that the hosts in `names` are `aheadMinutes` ahead of the others. */
  | { readonly kind: 'zone-gap'; readonly names: readonly string[]; readonly aheadMinutes: number }
  | ClockDoubt
  | { readonly kind: 'year' | 'untimed' | 'unordered' }
)

export const isAboutClocks = (doubt: TimeDoubt): doubt is ClockDoubt => 'gapMs' in doubt || 'clocks' in doubt

type Event = ReturnType<typeof correctedEvents>[number]

const MINUTE_MS = 60_000

export function timeDoubtOf(logs: Logs, corrections: Corrections, reading: Reading): TimeDoubt | undefined {
  if (logs.undecidedDates) return { kind: 'dates', ...logs.undecidedDates }
  if (logs.unorderedLine) return { kind: 'unordered', line: logs.unorderedLine }
  const events = correctedEvents(logs, { ...corrections, pool: undefined })
  const { zones, offsetsMs } = corrections
  const isOpen = ({ host, missing }: Event): boolean => lacks(missing, 'zone') && !zones?.has(host)
  // With an offset of this size, the user has placed the host's times themselves.
  const unmoved = events.filter(({ host }) => Math.abs(offsetsMs?.get(host) ?? 0) < ZONE_STEP_MS)
  const pools = [...groupBy(unmoved, ({ pool }) => pool).values()]
  return (
    untimedDoubt(logs, events) ??
    pools.map((own) => nameDoubt(own, isOpen) ?? hostDoubt(own, isOpen)).find(Boolean) ??
    (corrections.year === undefined ? leapDayDoubt(events) : undefined) ??
    clockDoubtOf(reading, corrections)
  )
}

/** A line without a time can be ignored, unless it is the only one about a failure, or the only end of an outage. */
function untimedDoubt({ untimed }: Logs, events: readonly Event[]): TimeDoubt | undefined {
  if (untimed.length === 0) return undefined
  const beliefs = groupBy(
    events.filter(({ kind }) => isLoggedBelief(kind)),
    ({ subject }) => subject ?? '',
  )
  const found = untimed.find(({ kind, subject = '', line }) => {
    const timed = beliefs.get(subject) ?? []
    if (isAccusation(kind)) return !timed.some((one) => isAccusation(one.kind))
    const isAbove = (one: (typeof untimed)[number]): boolean =>
      isAccusation(one.kind) &&
      one.subject === subject &&
      one.line.file === line.file &&
      one.line.number < line.number
    return isAccusation(timed.at(-1)?.kind ?? '') && (timed.some(isAbove) || untimed.some(isAbove))
  })
  return found && { kind: 'untimed', line: found.line }
}

/** An abbreviation is in doubt if it has no single meaning, or if the other logs contradict its usual one. */
function nameDoubt(events: readonly Event[], isOpen: (event: Event) => boolean): TimeDoubt | undefined {
  const named = events.filter((event) => event.zone && (isOpen(event) || !lacks(event.missing, 'zone')))
  if (named.length === 0) return undefined
  const timeline = createTimeline(events.filter((event) => !event.zone && !isOpen(event)))
  for (const [name, own] of groupBy(named, ({ zone = '' }) => zone)) {
    const usualMinutes = minutesOfName(name)
    const { aheadMinutes } = timeline.compare(own)
    const fittingMinutes = aheadMinutes === undefined ? undefined : (usualMinutes ?? 0) + aheadMinutes
    const isContradicted = fittingMinutes !== usualMinutes && ZONE_OFFSETS.includes(fittingMinutes ?? NaN)
    if (usualMinutes === undefined || isContradicted)
      return { kind: 'zone-name', names: [name], line: (own[0] as Event).line, fittingMinutes }
  }
  return undefined
}

/**
 * Times without a zone are read as UTC. Beside times with a zone, some line has to confirm that. If no time has a zone,
 * the hosts are taken to share one unless their outages contradict it.
 */
function hostDoubt(events: readonly Event[], isOpen: (event: Event) => boolean): TimeDoubt | undefined {
  if (!events.some(({ kind }) => isAccusation(kind))) return undefined
  const settled = events.filter((event) => !isOpen(event))
  const timeline = createTimeline(settled)
  function addIfFitting(own: readonly Event[]): boolean {
    const { aheadMinutes, isNear } = timeline.compare(own)
    const fits = aheadMinutes === undefined ? isNear || settled.length === 0 : aheadMinutes === 0
    if (fits) timeline.add(own)
    return fits
  }
  let open = [...groupBy(events.filter(isOpen), ({ host }) => host).values()]
  // A host may fit only once another one has been added.
  for (let before = Infinity; open.length < before; open = open.filter((own) => !addIfFitting(own)))
    before = open.length
  const [first] = open
  if (first === undefined) return undefined
  const fittingMinutes = timeline.compare(first).aheadMinutes
  const ofFirst = createTimeline(first)
  const alike = open.filter((own) => ofFirst.compare(own).aheadMinutes === 0 || own === first)
  const [{ line }] = [...markersOf(first), ...first] as [Event]
  const names = alike.map((own) => (own[0] as Event).host)
  return settled.length === 0 && fittingMinutes !== undefined
    ? { kind: 'zone-gap', names, line, aheadMinutes: fittingMinutes }
    : { kind: 'zone', names, line, fittingMinutes }
}

/** The lines that other hosts log at about the same time: accusations, and the returns that follow them. */
function markersOf(events: readonly Event[]): (Event & { readonly key: string })[] {
  const down = new Set<string>()
  return events.flatMap((event) => {
    const subject = event.writerIs === 'subject' ? event.observer : event.subject
    const pair = `${event.host} ${subject}`
    if (!subject) return []
    if (isAccusation(event.kind)) down.add(pair)
    else if (event.kind !== 'live' || !down.delete(pair)) return []
    return { ...event, key: `${subject} ${event.kind === 'live'}` }
  })
}

/** Two hosts log one change within this time of each other, or the next such period. */
const SLOT_MS = 30_000
/** Enough of a host's lines to compare it by. */
const MAX_COMPARED = 50

/** The events whose times are settled, indexed for comparing another clock's events with them. */
function createTimeline(initial: readonly Event[]) {
  const changes = new Map<string, Set<number>>()
  const active = new Set<number>()
  const slotOf = (timeMs: number): number => Math.floor(timeMs / SLOT_MS)
  function hasNear(slots: ReadonlySet<number> | undefined, timeMs: number, reach: number): boolean {
    for (let step = -reach; step <= reach; step++) if (slots?.has(slotOf(timeMs) + step)) return true
    return false
  }
  function add(events: readonly Event[]): void {
    for (const { timeMs } of events) active.add(slotOf(timeMs))
    for (const { key, timeMs } of markersOf(events))
      changes.set(key, (changes.get(key) ?? new Set<number>()).add(slotOf(timeMs)))
  }
  /** `aheadMinutes` is the zone offset at which the events match the settled ones, if there is one. */
  function compare(events: readonly Event[]): { aheadMinutes?: number; isNear: boolean } {
    const markers = markersOf(events).slice(0, MAX_COMPARED)
    const matchesAt = (minutes: number, reach = 1): number =>
      markers.filter(({ key, timeMs }) => hasNear(changes.get(key), timeMs - minutes * MINUTE_MS, reach))
        .length
    // A suspicion and its verdict can be two minutes apart. Another offset has to match far better than none.
    const asWritten = matchesAt(0, 4)
    let best = { minutes: asWritten > 0 ? 0 : undefined, matches: 2 * asWritten }
    for (const minutes of best.matches < markers.length ? ZONE_OFFSETS : []) {
      const matches = matchesAt(minutes)
      if (matches > best.matches) best = { minutes, matches }
    }
    const isNear = events.some(({ timeMs }) => hasNear(active, timeMs, ZONE_STEP_MS / SLOT_MS - 1))
    return { aheadMinutes: best.minutes, isNear }
  }
  add(initial)
  return { add, compare }
}

/** Without a year, an outage from February into March may or may not include a 29th. */
function leapDayDoubt(events: readonly Event[]): TimeDoubt | undefined {
  if (!events.every(({ missing }) => lacks(missing, 'year') && !lacks(missing, 'date'))) return undefined
  const dayOf = ({ timeMs }: Event): string => isoOf(timeMs).slice(5, 10)
  const accusedOn = new Map<string | undefined, string>()
  let line: LogLine | undefined
  for (const event of events.filter(({ kind }) => isLoggedBelief(kind))) {
    const day = dayOf(event)
    if (day === '02-29') return undefined
    if (day > '02-29' && (accusedOn.get(event.subject) ?? day) < '02-29') line ??= event.line
    if (isAccusation(event.kind)) accusedOn.set(event.subject, day)
    else accusedOn.delete(event.subject)
  }
  return line && { kind: 'year', line }
}
