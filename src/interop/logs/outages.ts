/**
 * Explains accusations. It tells a member that many cannot reach from one that cannot reach many, and narrows the
 * causes down by what the accused did meanwhile and afterwards.
 */
import type { Incident, LoggedEvent } from '../../sim/trace/incident.ts'
import {
  type Accusation,
  accusersIn,
  distinct,
  EPISODE_GAP_MS,
  episodesOf,
  eventsWhere,
  evidenceIn,
  firstBetween,
  groupBy,
  type Indexed,
  indexFrom,
  isAccusation,
  largest,
  memberOf,
  RESTART_LAG_MS,
} from './accusations.ts'
import type { Cause, Finding } from './finding.ts'
import { LOG_SYSTEMS } from './systems.ts'

/** A probe that is under way when a member returns still ends in an accusation. */
const PROBE_LAG_MS = 2000
/** Detectors notice one event within this time of each other. */
const TOGETHER_MS = 30_000
/** Fewer accusers than this may be the ones that are cut off. */
const MIN_WITNESSES = 3
/** The largest cluster that is simulated. It bounds the work when very many members fail at once. */
const MAX_LOST_WITH = 256
/** Of an outage's believers, only so many are looked for among another's. */
const MAX_COMPARED = 8

/** The accusations against one member, without a long gap. */
interface Outage {
  readonly member: number
  readonly accusations: readonly Accusation[]
  readonly believers: readonly number[]
  /** The believers whose own detectors raised an accusation. */
  readonly witnesses: readonly number[]
  readonly isConfirmed: boolean
  /** Its only accuser, unless the others agree and it stays away: then that one was simply the first to find out. */
  readonly loneAccuser?: number
  readonly firstMs: number
  /** The first accusation after any earlier recovery. */
  readonly sinceMs: number
  readonly outcome: NonNullable<Finding['outcome']>
  readonly isDeclared: boolean
  /** The event that ends it. */
  readonly end?: Indexed
}

/** A member's own events and those about it, each in order of time. */
interface History {
  readonly recoveries: readonly Indexed[]
  readonly starts: readonly Indexed[]
  readonly verdicts: readonly Indexed[]
  readonly written: readonly Indexed[]
  /** Its lines that say that it cannot reach others. */
  readonly ownAccusations: readonly Indexed[]
  readonly pauses: readonly Indexed[]
}

const isStart = ({ kind, observer, subject }: LoggedEvent): boolean =>
  kind === 'started' || (kind === 'live' && subject === observer)

/** `acrossSplit` has the events that a split explains. */
export function outageFindings(
  incident: Incident,
  accusations: readonly Accusation[],
  acrossSplit: ReadonlySet<number>,
): Finding[] {
  const historyOf = histories(incident)
  const outages = [...groupBy(accusations, ({ subject }) => subject)]
    .flatMap(([member, own]) => episodesOf(own).map((one) => outageOf(one, historyOf(member))))
    .sort((a, b) => a.firstMs - b.firstMs)
  const sharedOf = groupBy(outages.filter(isShared), ({ member }) => member)
  const outageDuring = (member: number, fromMs: number, toMs: number): Outage | undefined =>
    sharedOf
      .get(member)
      ?.find(
        ({ firstMs, end }) =>
          firstMs <= toMs + TOGETHER_MS && (end?.timeMs ?? Infinity) >= fromMs - TOGETHER_MS,
      )

  const losses = outages.map(({ firstMs }) => ({ timeMs: firstMs }))
  function outagesWith(one: Outage): Outage[] {
    const from = indexFrom(losses, one.firstMs - TOGETHER_MS)
    const to = Math.min(from + MAX_LOST_WITH, indexFrom(losses, one.firstMs + TOGETHER_MS))
    return outages.slice(from, to).filter((other) => isLostWith(one, other))
  }

  // When a split heals, its verdicts echo on both sides. But a member that stays away may have failed since.
  const isOfSplit = ({ accusations: own, outcome }: Outage): boolean =>
    (outcome === 'silent' ? own.slice(-1) : own).some(({ event }) => acrossSplit.has(event))
  const explained = new Set(outages.filter(isOfSplit))
  const findings: Finding[] = []
  const open = outages.filter((one) => !explained.has(one))
  for (const [member, own] of groupBy(open, ({ loneAccuser }) => loneAccuser)) {
    if (member === undefined) continue
    const made = own.flatMap((one) => one.accusations.filter(({ accuser }) => accuser === member))
    const subjectsIn = (list: readonly Accusation[]): number[] => distinct(list.map(({ subject }) => subject))
    const episode =
      largest(episodesOf(made.sort((a, b) => a.event - b.event)), (one) => subjectsIn(one).length) ?? []
    const events = new Set(evidenceIn(episode))
    const victims = own.filter((one) => one.accusations.some(({ event }) => events.has(event)))
    const [fromMs, toMs] = [episode[0]?.timeMs ?? 0, episode.at(-1)?.timeMs ?? 0]
    const against = outageDuring(member, fromMs, toMs)
    const others = subjectsIn(episode)
    // A member that is away itself explains even one false accusation.
    const isAway = against !== undefined && (against.end?.timeMs ?? Infinity) + PROBE_LAG_MS >= fromMs
    if (others.length > 1 || isAway) for (const one of victims) explained.add(one)
    if (others.length < 2) continue
    // If its log ends, it may have crashed afterwards, which is a finding of its own.
    if (against && against.outcome !== 'silent' && against.outcome !== 'restarted') explained.add(against)
    const finding = accuserFinding(member, episode, victims, against, historyOf(member))
    const company = against
      ? outagesWith(against).filter(({ witnesses }) => witnesses.length >= MIN_WITNESSES)
      : []
    const lostWith = membersOf(company)
    findings.push(
      lostWith.length > 0 ? { ...finding, lostWith, causes: ['partition', ...finding.causes] } : finding,
    )
  }

  const rest = outages.filter((one) => !explained.has(one))
  const { family } = LOG_SYSTEMS[incident.system]
  for (const [member, own] of groupBy(rest, (one) => one.member)) {
    const last = own.at(-1) as Outage
    const weight = (one: Outage): number => one.believers.length + Number(one.isConfirmed)
    // That it is still away matters more than an earlier outage.
    const isStillAway = last.end === undefined && (isShared(last) || last.isDeclared)
    const worst = isStillAway ? last : (largest(own, weight) as Outage)
    const lostWith = membersOf(outagesWith(worst).filter((one) => !explained.has(one) || isOfSplit(one)))
    const trusted = worst.witnesses.filter((one) => {
      const own = outageDuring(one, worst.firstMs, worst.firstMs)
      return own === undefined || (own.end?.timeMs ?? Infinity) < worst.firstMs
    })
    // Redis's verdict takes a majority.
    const isCertain = trusted.length >= MIN_WITNESSES || (family === 'redis' && worst.isConfirmed)
    // memberlist's accusers log nothing when a suspicion is refuted.
    const isOpen = family === 'memberlist' && worst.outcome === 'silent' && !worst.isDeclared
    findings.push(
      accusedFinding(
        isOpen ? { ...worst, outcome: 'suspected' } : worst,
        { lostWith, isCertain },
        historyOf(member),
      ),
    )
  }
  return findings
}

const membersOf = (outages: readonly Outage[]): number[] => distinct(outages.map(({ member }) => member))
const isShared = ({ believers, isConfirmed }: Outage): boolean => believers.length > 1 || isConfirmed

function isLostWith(one: Outage, other: Outage): boolean {
  const overlaps = [one, other].every(
    ({ end }) => (end?.timeMs ?? Infinity) > Math.max(one.firstMs, other.firstMs),
  )
  return (
    overlaps &&
    one.member !== other.member &&
    one.believers.slice(0, MAX_COMPARED).some((by) => other.believers.includes(by))
  )
}

function histories(incident: Incident): (member: number) => History {
  const about = (test: (event: LoggedEvent) => boolean) => groupBy(eventsWhere(incident, test), memberOf)
  const by = (test: (event: LoggedEvent) => boolean) =>
    groupBy(eventsWhere(incident, test), ({ observer }) => observer)
  // An Akka member also logs accusations against itself, but cannot refute them.
  const canRefute = LOG_SYSTEMS[incident.system].family === 'memberlist'
  const recoveries = about(
    (one) => one.kind === 'live' || one.kind === 'started' || (canRefute && isRefutation(one)),
  )
  const starts = about(isStart)
  const verdicts = about(({ kind }) => kind === 'dead')
  const written = by(() => true)
  const ownAccusations = by(
    ({ kind, observer, subject }) => kind === 'cluster-down' || (isAccusation(kind) && subject !== observer),
  )
  const pauses = by(({ kind }) => kind === 'paused')
  return (member) => ({
    recoveries: recoveries.get(member) ?? [],
    starts: starts.get(member) ?? [],
    verdicts: verdicts.get(member) ?? [],
    written: written.get(member) ?? [],
    ownAccusations: ownAccusations.get(member) ?? [],
    pauses: pauses.get(member) ?? [],
  })
}

function outageOf(accusations: readonly Accusation[], history: History): Outage {
  const first = accusations[0] as Accusation
  const { recoveries, starts, verdicts, written } = history
  /** The first recovery after an accusation. A refutation is both, and clocks may have only whole seconds. */
  function recoveryAfter({ timeMs, event }: Accusation): Indexed | undefined {
    let index = indexFrom(recoveries, timeMs)
    const isEarlier = (one?: Indexed): boolean => one?.kind === 'live' && one.event < event
    while (isEarlier(recoveries[index])) index++
    return recoveries[index]
  }
  let [since, end] = [first, recoveryAfter(first)]
  for (const accusation of accusations) {
    const isNew = end && accusation.timeMs > end.timeMs + PROBE_LAG_MS
    if (isNew) [since, end] = [accusation, recoveryAfter(accusation)]
  }
  const lastMs = (accusations.at(-1) as Accusation).timeMs
  // A new process is accused in the old one's place, and learns of older accusations as it joins.
  const lagMs = end?.event === since.event ? RESTART_LAG_MS : PROBE_LAG_MS
  const restart = firstBetween(starts, lastMs - lagMs, (end?.timeMs ?? lastMs) + PROBE_LAG_MS)
  const isDeclared =
    firstBetween(verdicts, first.timeMs - EPISODE_GAP_MS, lastMs + EPISODE_GAP_MS) !== undefined
  // No suspicion lasts that long, so a later refutation answers another one.
  if (end && isRefutation(end) && !isDeclared && end.timeMs > lastMs + EPISODE_GAP_MS) end = undefined
  let outcome: Outage['outcome'] = 'silent'
  if (restart) outcome = 'restarted'
  else if (end) outcome = isRefutation(end) && !isDeclared ? 'refuted' : 'back'
  else if (firstBetween(written, since.timeMs)) outcome = 'running'

  const believers = accusersIn(accusations)
  const witnesses = accusersIn(accusations.filter(({ firstHand }) => firstHand))
  const isConfirmed = accusations.some((one) => one.isConfirmed)
  const isLone =
    witnesses.length === 1 && !isConfirmed && !restart && (end !== undefined || believers.length === 1)
  return {
    member: first.subject,
    accusations,
    believers,
    witnesses,
    isConfirmed,
    loneAccuser: isLone ? witnesses[0] : undefined,
    firstMs: first.timeMs,
    sinceMs: since.timeMs,
    outcome,
    isDeclared,
    end: end ?? restart,
  }
}

function isRefutation({ kind, observer, subject }: LoggedEvent): boolean {
  return kind === 'accused' && subject === observer
}

/** One member accuses several that nobody else does. `against` is its own outage at that time. */
function accuserFinding(
  member: number,
  accusations: readonly Accusation[],
  victims: readonly Outage[],
  against: Outage | undefined,
  { recoveries, pauses }: History,
): Finding {
  const probes = accusations.filter(({ firstHand }) => firstHand)
  const [fromMs, toMs] = [probes[0]?.timeMs ?? 0, probes.at(-1)?.timeMs ?? 0]
  const others = membersOf(victims)
  // A refutation shows that the member's accusations get out, and one of its own that it receives too.
  const isHeard = victims.some(({ outcome }) => outcome === 'refuted')
  const hears = firstBetween(recoveries, fromMs, toMs - PROBE_LAG_MS)
  const isSlow = (isHeard && hears) || firstBetween(pauses, fromMs - TOGETHER_MS, toMs)
  const causes: Finding['causes'] = isSlow ? ['pause', 'cut-off'] : [isHeard ? 'one-way' : 'cut-off', 'pause']
  const isCorroborated = (against?.witnesses.length ?? 0) >= MIN_WITNESSES
  return {
    kind: 'accuses-many',
    members: [member],
    others,
    causes: isCorroborated ? causes : [...causes, 'others'],
    logsNeeded: isCorroborated ? [] : others,
    isConfirmed: against !== undefined,
    evidence: evidenceIn([...accusations, ...(against?.accusations ?? [])]),
  }
}

/** What the other outages say about one. */
interface Context {
  readonly lostWith: readonly number[]
  /** Enough members accuse it, and are not accused themselves, to rule out a fault on their side. */
  readonly isCertain: boolean
}

function accusedFinding(outage: Outage, context: Context, history: History): Finding {
  const { member, accusations, believers, witnesses, isConfirmed, firstMs, sinceMs, outcome, end } = outage
  const judges = new Set(witnesses)
  const causes = causesOf(outage, context, history)
  const hasOwnLog = firstBetween(history.written, firstMs) !== undefined
  const isOwnEnd = end === undefined || end.event === accusations[0]?.event || end.timeMs < sinceMs
  return {
    kind: isShared(outage) ? 'accused-by-many' : 'accused',
    members: [member],
    others: believers,
    causes,
    logsNeeded: causes.length > 1 && !hasOwnLog ? [member] : [],
    lostWith: causes.includes('partition') ? context.lostWith : [],
    hearsay: believers.filter((believer) => !judges.has(believer)),
    isConfirmed,
    outcome,
    isRepeated: sinceMs > firstMs,
    evidence: evidenceIn([...accusations, ...(end ? [end] : [])]),
    durationMs: isOwnEnd ? undefined : end.timeMs - sinceMs,
  }
}

/** Everything that silences a member, except what a line rules out. */
function causesOf(
  outage: Outage,
  { lostWith, isCertain }: Context,
  { ownAccusations, pauses, written }: History,
): Finding['causes'] {
  const { outcome, accusations, believers, firstMs, sinceMs, end } = outage
  const endMs = end?.timeMs ?? Infinity
  if (outcome === 'restarted') return ['restart']
  if (outcome !== 'silent' && firstBetween(pauses, sinceMs - PROBE_LAG_MS, endMs + PROBE_LAG_MS))
    return ['pause']

  const network: Cause[] = [outcome === 'refuted' ? 'packet-loss' : 'cut-off']
  if (lostWith.length > 0) network.unshift('partition')
  // A paused process writes nothing, whereas one that is cut off reports that it has lost the others.
  const isAwake =
    outcome !== 'refuted' && firstBetween(ownAccusations, sinceMs - PROBE_LAG_MS, endMs - PROBE_LAG_MS)
  const process: Cause[] = outcome === 'silent' ? ['crash', 'pause'] : ['pause']
  if (outcome === 'suspected') process.push('crash')
  const causes = isAwake ? [...network, ...process] : [...process, ...network]
  // A process in trouble may write a few more lines before it dies.
  if (outcome === 'running' && !firstBetween(written, (accusations.at(-1) as Accusation).timeMs))
    causes.push('crash')
  // Only its own log shows a restart, and a refutation that names no accuser may be the new process's.
  if (end && (believers.length === 0 || !firstBetween(written, firstMs))) causes.push('restart')
  if (!isCertain && (lostWith.length === 0 || !isShared(outage))) causes.push('others')
  return causes as [Cause, ...Cause[]]
}
