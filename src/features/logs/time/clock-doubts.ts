/** Finds the signs that hosts' clocks differ, where the number or the length of the outages depends on it. */
import { groupBy } from '../../../sim/core/lists.ts'
import type { Incident, LoggedEvent, LogLine } from '../../../sim/trace/incident.ts'
import { EPISODE_GAP_MS, MIN_REPEAT_MS, PROBE_LAG_MS } from '../findings/accusations.ts'
import { type Outage, outagesOf } from '../findings/outages.ts'
import type { Corrections, Summary } from '../incident.ts'
import { MAX_SKEW_MS, skewsOf } from './skew.ts'
import { ZONE_STEP_MS } from './time.ts'

/** The `id` of a host, and what the report calls it. */
interface Clock {
  readonly host: string
  readonly name: string
}

/** Two clocks seem to be `gapMs` apart, and the logs do not show which of them is wrong. */
interface Gap {
  /**
   * A reaction comes before its accusation (`clock`), a suspicion without an outcome is far from the nearest refutation
   * (`unanswered`), or a member starts long after a peer has logged its join (`late-start`).
   */
  readonly kind: 'clock' | 'unanswered' | 'late-start'
  readonly behind: Clock
  readonly ahead: Clock
  readonly gapMs: number
}

/** The hosts log the same changes at different times. With these offsets they agree, and the outages are others. */
interface Skew {
  readonly kind: 'skew'
  readonly clocks: readonly (Clock & { readonly offsetMs: number })[]
}

export type ClockDoubt = (Gap | Skew) & { readonly line: LogLine }

/** What the logs give if their times are taken as they stand. */
export interface Reading {
  readonly incident: Incident
  readonly summary: Summary
  readonly outages: readonly Outage[]
}

/** Bounds the work. The largest inversions come first. */
const MAX_INVERSIONS = 50

export function clockDoubtOf(reading: Reading, corrections: Corrections): ClockDoubt | undefined {
  // An offset of 0 is the answer that the clocks are right.
  if ([...(corrections.offsetsMs?.values() ?? [])].includes(0)) return undefined
  return (
    skewDoubt(reading, corrections) ??
    inversionDoubt(reading, corrections) ??
    unansweredDoubt(reading, corrections) ??
    lateStartDoubt(reading, corrections)
  )
}

function clockOf({ observer }: LoggedEvent, { incident, summary }: Reading): Clock {
  return {
    host: summary.hosts.find(({ member }) => member === observer)?.id ?? '',
    name: incident.members[observer]?.name ?? '',
  }
}

/** Aligning the clocks changes an outage's length by this much even if they were right, since gossip takes time. */
const LENGTH_NOISE_MS = 4000

/** Clocks that seem to differ are in doubt only if the number or the length of a member's outages depends on it. */
function skewDoubt(
  { incident, summary, outages }: Reading,
  { offsetsMs }: Corrections,
): ClockDoubt | undefined {
  const skews = skewsOf(incident)
  const clocks = summary.hosts
    .flatMap(({ id, member }) => {
      const offsetMs = skews.get(member)
      return offsetMs ? { host: id, name: incident.members[member]?.name ?? '', member, offsetMs } : []
    })
    .sort((a, b) => Math.abs(b.offsetMs) - Math.abs(a.offsetMs))
  if (clocks.length === 0 || clocks.some(({ host }) => offsetsMs?.has(host))) return undefined
  const events = incident.events
    .map((event) => ({ ...event, timeMs: event.timeMs + (skews.get(event.observer) ?? 0) }))
    .sort((a, b) => a.timeMs - b.timeMs)
  const aligned = groupBy(outagesOf({ ...incident, events }), ({ member }) => member)
  const [member] =
    [...groupBy(outages, (outage) => outage.member)].find(([one, own]) => differ(own, aligned.get(one))) ?? []
  if (member === undefined) return undefined
  const lines = incident.events.filter(({ observer }) => observer === clocks[0]?.member)
  const { line } =
    lines.find(({ subject, kind }) => subject === member && kind !== 'live') ?? lines.at(-1) ?? {}
  return line && { kind: 'skew', line, clocks }
}

function differ(outages: readonly Outage[], others: readonly Outage[] = []): boolean {
  return (
    outages.length !== others.length ||
    outages.some(
      ({ durationMs = 0 }, index) =>
        Math.abs(durationMs - (others[index]?.durationMs ?? 0)) > LENGTH_NOISE_MS,
    )
  )
}

/** A reaction that is logged before its accusation counts as another outage. It is one only if the clocks are right. */
function inversionDoubt(reading: Reading, { offsetsMs }: Corrections): ClockDoubt | undefined {
  const { incident, summary, outages } = reading
  const { events } = incident
  const outageOf = (event: number): Outage | undefined =>
    outages.find(({ evidence }) => evidence.includes(event))
  for (const { effect, cause, earlyMs } of summary.inversions.slice(0, MAX_INVERSIONS)) {
    const [reaction, accusation] = [events[effect], events[cause]] as [LoggedEvent, LoggedEvent]
    const [behind, ahead] = [clockOf(reaction, reading), clockOf(accusation, reading)]
    const isCorrected = offsetsMs?.has(behind.host) || offsetsMs?.has(ahead.host)
    // Further apart, the accuser's log more likely just begins later.
    if (isCorrected || earlyMs >= ZONE_STEP_MS || !reaction.line) continue
    const reactsAgain = events.some(
      ({ observer, subject, accuser, timeMs }, index) =>
        index > cause &&
        timeMs <= accusation.timeMs + EPISODE_GAP_MS &&
        observer === reaction.observer &&
        subject === reaction.subject &&
        accuser === reaction.accuser,
    )
    if (reactsAgain || (outageOf(effect) ?? outageOf(cause)) === outageOf(cause)) continue
    return { kind: 'clock', line: reaction.line, behind, ahead, gapMs: earlyMs }
  }
  return undefined
}

/**
 * In memberlist, a suspicion ends in a refutation or a verdict. One that has neither counts as an outage of its own,
 * but with other clocks it belongs to the refuted outage before or after it.
 */
function unansweredDoubt(reading: Reading, { offsetsMs }: Corrections): ClockDoubt | undefined {
  const { events } = reading.incident
  const linesOf = (outage: Outage | undefined, kind: LoggedEvent['kind']): LoggedEvent[] =>
    (outage?.evidence ?? [])
      .map((index) => events[index] as LoggedEvent)
      .filter((event) => event.kind === kind)
  const refutationsIn = (outage: Outage | undefined): LoggedEvent[] =>
    outage?.hasRefuted ? linesOf(outage, 'accused').filter(({ observer }) => observer === outage.member) : []

  for (const own of groupBy(reading.outages, ({ member }) => member).values())
    for (const [index, outage] of own.entries()) {
      if (!isUnanswered(outage)) continue
      const before = outage.ending === 'unknown' ? refutationsIn(own[index - 1]).at(-1) : undefined
      const refutation = before ?? refutationsIn(own[index + 1])[0]
      if (!refutation) continue
      const { reporters } = own[index + (before ? -1 : 1)] as Outage
      for (const suspicion of linesOf(outage, 'suspect')) {
        const [earlier, later] = before ? [refutation, suspicion] : [suspicion, refutation]
        const [behind, ahead] = [clockOf(earlier, reading), clockOf(later, reading)]
        const gapMs = later.timeMs - earlier.timeMs
        const [member, accuser] = before ? [behind, ahead] : [ahead, behind]
        const { line } = suspicion
        if (!line || offsetsMs?.has(accuser.host) || gapMs <= PROBE_LAG_MS || gapMs > EPISODE_GAP_MS) continue
        // A host that took part in the refuted outage has shown that its clock is nearly right.
        if (reporters.includes(suspicion.observer) && gapMs > MIN_REPEAT_MS) continue
        // Once the member's clock has been corrected, only the accuser's is left.
        return offsetsMs?.has(member.host)
          ? { kind: 'skew', line, clocks: [{ ...accuser, offsetMs: before ? -gapMs : gapMs }] }
          : { kind: 'unanswered', line, behind, ahead, gapMs }
      }
    }
  return undefined
}

/** A start is no answer, since a wrong clock can put a suspicion before the member's first start. */
function isUnanswered({ worst, hasRefuted, ending }: Outage): boolean {
  return worst === 'suspect' && !hasRefuted && (ending === 'unknown' || ending === 'restarted')
}

/**
 * If a member's clock is ahead, the start at the top of its log may fall into its outage, and pass for a restart. Its
 * peers then log its join only before the outage.
 */
function lateStartDoubt(reading: Reading, { offsetsMs }: Corrections): ClockDoubt | undefined {
  const { events } = reading.incident
  const restarts = reading.outages.filter(
    ({ ending, worst, isPlanned }) => ending === 'restarted' && worst === 'dead' && !isPlanned,
  )
  if (restarts.length === 0) return undefined
  const joins = groupBy(
    events.filter(({ kind }) => kind === 'live'),
    ({ subject }) => subject,
  )
  for (const { member, startMs, reporters } of restarts) {
    const all = joins.get(member) ?? []
    const start = all.find(({ observer }) => observer === member)
    const seen = all.findLast(({ observer }) => observer !== member && reporters.includes(observer))
    if (!start?.line || !seen || start.timeMs < startMs || seen.timeMs >= startMs) continue
    const [behind, ahead] = [clockOf(seen, reading), clockOf(start, reading)]
    const gapMs = start.timeMs - seen.timeMs
    if (gapMs <= MAX_SKEW_MS && !offsetsMs?.has(behind.host) && !offsetsMs?.has(ahead.host))
      return { kind: 'late-start', line: start.line, behind, ahead, gapMs }
  }
  return undefined
}
