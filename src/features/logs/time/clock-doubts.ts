/**
 * Finds the signs that hosts' clocks differ, where the number or the length of the outages depends on it. A sign shows
 * only roughly how far two clocks are apart, and not which one is wrong, so the user has to give the offsets.
 */
import { distinct, groupBy, largest } from '../../../sim/core/lists.ts'
import type { Incident, LoggedEvent, LogLine } from '../../../sim/trace/incident.ts'
import { EPISODE_GAP_MS, MIN_REPEAT_MS, PROBE_LAG_MS, TOGETHER_MS } from '../findings/accusations.ts'
import { hasKnownLength, isRecovery, lengthOf, type Outage, outagesOf } from '../findings/outages.ts'
import type { Corrections, Summary } from '../incident.ts'
import { sharedClocks } from './shared-clocks.ts'
import { MAX_SKEW_MS, skewsOf, spreadsVerdicts } from './skew.ts'

/** Two clocks seem to be `gapMs` apart, and the logs do not show which of them is wrong. */
interface Gap {
  /**
   * - `clock`: a reaction comes before its accusation.
   * - `unanswered`: a suspicion without an outcome is far from the nearest refutation.
   * - `return`: a member comes back seconds away from the nearest refutation.
   * - `late-start`: a member starts long after a peer has logged its join.
   * - `unshared`: two hosts each log one of a member's outages, and nothing shows that their clocks agree.
   */
  readonly kind: 'clock' | 'unanswered' | 'return' | 'late-start' | 'unshared'
  /** The hosts' names in the report. */
  readonly behind: string
  readonly ahead: string
  readonly gapMs: number
}

/** Some hosts give the same changes later times than the others do, or earlier ones if `aheadMs` is negative. */
interface Skew {
  readonly kind: 'skew'
  readonly clocks: readonly { readonly name: string; readonly aheadMs: number }[]
}

export type ClockDoubt = (Gap | Skew) & { readonly line: LogLine }

/** What the logs give if their times are taken as they stand. */
export interface Reading {
  readonly incident: Incident
  readonly summary: Summary
  readonly outages: readonly Outage[]
}

type Clocks = ReturnType<typeof sharedClocks>

/** Bounds the work. The largest inversions come first. */
const MAX_INVERSIONS = 50
/** A smaller difference between clocks is not worth a question. Many logs do not even show it. */
const MIN_GAP_MS = 1000

/** Offsets that are given are checked again, since one may have the wrong sign or unit. */
export function clockDoubtOf(
  reading: Reading,
  { offsetsMs = new Map() }: Corrections,
): ClockDoubt | undefined {
  // An offset of 0 is the answer that the other clocks are right.
  const isSettled =
    [...offsetsMs.values()].includes(0) || reading.summary.hosts.every(({ id }) => offsetsMs.has(id))
  if (isSettled) return undefined
  const clocks = sharedClocks(reading.incident, reading.outages)
  return (
    skewDoubt(reading) ??
    inversionDoubt(reading, clocks) ??
    unansweredDoubt(reading) ??
    lateStartDoubt(reading) ??
    returnDoubt(reading) ??
    unsharedDoubt(reading, clocks)
  )
}

function hostOf({ observer }: LoggedEvent, { incident }: Reading): string {
  return incident.members[observer]?.name ?? ''
}

function linesOf({ evidence }: Outage, kind: LoggedEvent['kind'], { incident }: Reading): LoggedEvent[] {
  return evidence.map((index) => incident.events[index] as LoggedEvent).filter((event) => event.kind === kind)
}

/** Leaves out the joins. A host that starts logs one for every member, and that may fall into any outage. */
function failuresIn({ evidence }: Outage, { incident }: Reading): LoggedEvent[] {
  return evidence.map((index) => incident.events[index] as LoggedEvent).filter((event) => !isRecovery(event))
}

function refutationsIn(outage: Outage | undefined, reading: Reading): LoggedEvent[] {
  if (!outage?.hasRefuted) return []
  return linesOf(outage, 'accused', reading).filter(({ observer }) => observer === outage.member)
}

/** Aligning the clocks changes an outage's length by this much even if they were right, since gossip takes time. */
const LENGTH_NOISE_MS = 4000

/** Clocks that seem to differ are in doubt only if the number or the length of a member's outages depends on it. */
function skewDoubt(reading: Reading): ClockDoubt | undefined {
  const { incident, summary } = reading
  const skews = skewsOf(incident)
  const clocks = distinct(summary.hosts.map(({ member }) => member))
    .flatMap((member) => {
      const offsetMs = skews.get(member)
      return offsetMs ? { name: incident.members[member]?.name ?? '', member, aheadMs: -offsetMs } : []
    })
    .sort((a, b) => Math.abs(b.aheadMs) - Math.abs(a.aheadMs))
  const [worst] = clocks
  if (!worst) return undefined
  const member = memberChangedBy(skews, reading) ?? flappingMember(Math.abs(worst.aheadMs), reading)
  if (member === undefined) return undefined
  const lines = incident.events.filter(({ observer }) => observer === worst.member)
  const { line } =
    lines.find(({ subject, kind }) => subject === member && kind !== 'live') ?? lines.at(-1) ?? {}
  return line && { kind: 'skew', line, clocks }
}

/** Returns a member that is accused again so soon that a clock error of about `errorMs` may split or merge its outages. */
function flappingMember(errorMs: number, reading: Reading): number | undefined {
  const last = new Map<number, Outage>()
  for (const outage of reading.outages) {
    const { member } = outage
    if (followsClosely(last.get(member), outage, errorMs) || refutationsIn(outage, reading).length > 1)
      return member
    last.set(member, outage)
  }
  return undefined
}

function followsClosely(earlier: Outage | undefined, later: Outage, errorMs = 0): boolean {
  if (!earlier) return false
  const { startMs, lastMs, durationMs = 0 } = earlier
  return later.startMs - Math.max(lastMs, startMs + durationMs) <= errorMs + MIN_REPEAT_MS
}

/** Returns a member whose outages would change if these offsets were added to the observers' times. */
function memberChangedBy(
  offsetsMs: ReadonlyMap<number, number>,
  { incident, outages }: Reading,
): number | undefined {
  const events = incident.events
    .map((event) => ({ ...event, timeMs: event.timeMs + (offsetsMs.get(event.observer) ?? 0) }))
    .sort((a, b) => a.timeMs - b.timeMs)
  const members = incident.members.map((member, index) => ({
    ...member,
    logEndMs: member.logEndMs && member.logEndMs + (offsetsMs.get(index) ?? 0),
  }))
  const aligned = groupBy(outagesOf({ ...incident, members, events }), ({ member }) => member)
  return [...groupBy(outages, ({ member }) => member)].find(([one, own]) =>
    differ(own, aligned.get(one)),
  )?.[0]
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

/**
 * A reaction that is logged before its accusation is the clearest sign. It is let pass only if it is slight, or if
 * there is a single outage and correcting either clock leaves it as it is.
 */
function inversionDoubt(reading: Reading, clocks: Clocks): ClockDoubt | undefined {
  const { incident, summary, outages } = reading
  const { events } = incident
  const outageOf = (event: number): Outage | undefined =>
    outages.find(({ evidence }) => evidence.includes(event))
  const open = summary.inversions.slice(0, MAX_INVERSIONS).flatMap(({ effect, cause, earlyMs }) => {
    const [reaction, accusation] = [events[effect], events[cause]] as [LoggedEvent, LoggedEvent]
    const [behind, ahead] = [hostOf(reaction, reading), hostOf(accusation, reading)]
    // If another outage rules out so large an error, the accuser's log just begins later.
    const isRuledOut =
      earlyMs > EPISODE_GAP_MS && clocks.get(reaction.observer) === clocks.get(accusation.observer)
    if (isRuledOut || !reaction.line) return []
    const reactsAgain = events.some(
      ({ observer, subject, accuser, timeMs }, index) =>
        index > cause &&
        timeMs <= accusation.timeMs + EPISODE_GAP_MS &&
        observer === reaction.observer &&
        subject === reaction.subject &&
        accuser === reaction.accuser,
    )
    const isApart = (outageOf(effect) ?? outageOf(cause)) !== outageOf(cause)
    const doubt = { kind: 'clock', line: reaction.line, behind, ahead, gapMs: earlyMs } as const
    // The accusation that the first reaction answers may be from before the start of the accuser's log.
    const { logStartMs = Infinity } = incident.members[accusation.observer] ?? {}
    return isApart && reactsAgain && logStartMs > reaction.timeMs
      ? []
      : { doubt, isApart, reaction, accusation }
  })
  const apart = open.find(({ isApart }) => isApart)
  if (apart) return apart.doubt
  // A map keeps the last offset of each observer, so the largest has to come last.
  const ascending = open.filter(({ doubt }) => doubt.gapMs >= MIN_GAP_MS).toReversed()
  if (ascending.length === 0) return undefined
  const forward = new Map(ascending.map(({ reaction, doubt }) => [reaction.observer, doubt.gapMs]))
  const back = new Map(ascending.map(({ accusation, doubt }) => [accusation.observer, -doubt.gapMs]))
  const isHarmless =
    outages.length === 1 &&
    [forward, back].every((offsetsMs) => memberChangedBy(offsetsMs, reading) === undefined)
  return isHarmless ? undefined : ascending.at(-1)?.doubt
}

/**
 * In memberlist, a suspicion ends in a refutation or a verdict. One that has neither counts as an outage of its own,
 * but with other clocks it belongs to the refuted outage before or after it.
 */
function unansweredDoubt(reading: Reading): ClockDoubt | undefined {
  for (const own of groupBy(reading.outages, ({ member }) => member).values())
    for (const [index, outage] of own.entries()) {
      if (!isUnanswered(outage)) continue
      const before = outage.ending === 'unknown' ? refutationsIn(own[index - 1], reading).at(-1) : undefined
      const refutation = before ?? refutationsIn(own[index + 1], reading)[0]
      if (!refutation) continue
      const refuted = own[index + (before ? -1 : 1)] as Outage
      const isFlapping = before !== undefined && followsClosely(own[index - 2], refuted)
      for (const suspicion of linesOf(outage, 'suspect', reading)) {
        const [earlier, later] = before ? [refutation, suspicion] : [suspicion, refutation]
        const [behind, ahead] = [hostOf(earlier, reading), hostOf(later, reading)]
        const gapMs = later.timeMs - earlier.timeMs
        const { line } = suspicion
        if (!line || gapMs <= PROBE_LAG_MS || gapMs > EPISODE_GAP_MS) continue
        // A host that took part in the refuted outage has shown that its clock is nearly right. That does not hold if
        // the member flaps, because a wrong clock then moves the host's lines from one outage into another.
        if (refuted.reporters.includes(suspicion.observer) && gapMs > MIN_REPEAT_MS && !isFlapping) continue
        return { kind: 'unanswered', line, behind, ahead, gapMs }
      }
    }
  return undefined
}

/** A start is no answer, since a wrong clock can put a suspicion before the member's first start. */
function isUnanswered({ worst, hasRefuted, ending }: Outage): boolean {
  return worst === 'suspect' && !hasRefuted && (ending === 'unknown' || ending === 'restarted')
}

/**
 * In memberlist, a member comes back by refuting or restarting. A return without either counts as an outage of its own,
 * but with other clocks it belongs to the refuted outage before or after it.
 */
function returnDoubt(reading: Reading): ClockDoubt | undefined {
  for (const own of groupBy(reading.outages, ({ member }) => member).values())
    for (const [index, outage] of own.entries()) {
      if (outage.ending !== 'came-back' || outage.hasRefuted || outage.isPlanned) continue
      const [back] = linesOf(outage, 'live', reading)
      const { logStartMs = Infinity, logEndMs = -Infinity } = reading.incident.members[outage.member] ?? {}
      // Only a log that covers the return can show that there was no refutation.
      if (!back?.line || back.timeMs <= logStartMs || back.timeMs >= logEndMs) continue
      const distanceMs = ({ timeMs }: LoggedEvent): number => Math.abs(timeMs - back.timeMs)
      const refutations = [own[index - 1], own[index + 1]].flatMap((one) => refutationsIn(one, reading))
      const nearest = largest(refutations, (one) => -distanceMs(one))
      if (!nearest) continue
      const gapMs = distanceMs(nearest)
      // A refutation that is much further away may just have been slow to get through.
      if (gapMs < MIN_GAP_MS || gapMs > MIN_REPEAT_MS) continue
      const [earlier, later] = nearest.timeMs < back.timeMs ? [nearest, back] : [back, nearest]
      const [behind, ahead] = [hostOf(earlier, reading), hostOf(later, reading)]
      return { kind: 'return', line: back.line, behind, ahead, gapMs }
    }
  return undefined
}

/**
 * If a member's clock is ahead of a peer's, the start at the top of its log may fall into an outage, and pass for a
 * restart. Then its peers log its join only before the outage, or only one of them logs the failure before that start.
 */
function lateStartDoubt(reading: Reading): ClockDoubt | undefined {
  const { events } = reading.incident
  const restarts = reading.outages.filter(
    ({ ending, worst, isPlanned }) => ending === 'restarted' && worst !== 'left' && !isPlanned,
  )
  if (restarts.length === 0) return undefined
  const hostCount = distinct(events.map(({ observer }) => observer)).length
  const joins = groupBy(
    events.filter(({ kind }) => kind === 'live'),
    ({ subject }) => subject,
  )
  for (const outage of restarts) {
    const { member, startMs, reporters } = outage
    const all = joins.get(member) ?? []
    const start = all.find(({ observer }) => observer === member)
    if (!start?.line || start.timeMs < startMs) continue
    // The joins after the member's next outage has begun are returns from that one.
    const next = reading.outages.find((one) => one.member === member && one.startMs > startMs)
    const witnesses = failuresIn(outage, reading).filter(({ timeMs }) => timeMs < start.timeMs)
    const [witness, another] = distinct(witnesses.map(({ observer }) => observer))
    const isSeenStarting = all.some(
      ({ observer, timeMs }) =>
        observer === witness && timeMs >= start.timeMs && timeMs <= start.timeMs + PROBE_LAG_MS,
    )
    const isUnconfirmed = hostCount > 2 && witness !== undefined && another === undefined && !isSeenStarting
    const untilMs = isUnconfirmed ? startMs : (next?.startMs ?? Infinity)
    const seen = all.findLast(
      ({ observer, timeMs }) => observer !== member && reporters.includes(observer) && timeMs <= untilMs,
    )
    if (!seen || seen.timeMs >= startMs) continue
    const [behind, ahead] = [hostOf(seen, reading), hostOf(start, reading)]
    const gapMs = start.timeMs - seen.timeMs
    if (gapMs <= MAX_SKEW_MS) return { kind: 'late-start', line: start.line, behind, ahead, gapMs }
  }
  return undefined
}

/**
 * A clock that is far off turns one outage into two, and no host logs both. So two outages that different hosts log are
 * in doubt, unless something shows that those hosts' clocks agree.
 */
function unsharedDoubt(reading: Reading, clocks: Clocks): ClockDoubt | undefined {
  for (const own of groupBy(reading.outages, ({ member }) => member).values())
    for (const [index, later] of own.entries()) {
      const earlier = own[index - 1]
      if (!earlier || isHeldLonger(earlier, later)) continue
      if (mayBeLocal(earlier, reading.incident) && mayBeLocal(later, reading.incident)) continue
      const [before, after] = [failuresIn(earlier, reading), failuresIn(later, reading)]
      const known = new Set(before.map(({ observer }) => clocks.get(observer)))
      const [[first], [second]] = [before, after]
      if (!first || !second?.line || after.some(({ observer }) => known.has(clocks.get(observer)))) continue
      const [behind, ahead] = [hostOf(first, reading), hostOf(second, reading)]
      return { kind: 'unshared', line: second.line, behind, ahead, gapMs: second.timeMs - first.timeMs }
    }
  return undefined
}

/** Whether two outages overlap, and one is much longer. A wrong clock moves an outage, but keeps its length. */
function isHeldLonger({ startMs, durationMs = 0 }: Outage, later: Outage): boolean {
  return later.startMs < startMs + durationMs && Math.abs(durationMs - lengthOf(later)) > TOGETHER_MS
}

/** Where verdicts spread, only an unrefuted suspicion stays with one host. Elsewhere, an outage of a few seconds may. */
function mayBeLocal(outage: Outage, { system }: Incident): boolean {
  if (spreadsVerdicts(system)) return outage.worst === 'suspect' && !outage.hasRefuted
  return hasKnownLength(outage) && lengthOf(outage) < MIN_REPEAT_MS
}
