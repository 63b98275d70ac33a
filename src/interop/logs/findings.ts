/** Looks for the usual causes of a flapping cluster. A finding is a hypothesis, with the events that suggest it. */
import type { Incident, LoggedEvent, LoggedSignal } from '../../sim/trace/incident.ts'
import {
  type Accusation,
  accusationsOf,
  accusersIn,
  departuresOf,
  distinct,
  EPISODE_GAP_MS,
  eventsWhere,
  evidenceIn,
  firstBetween,
  groupBy,
  type Indexed,
  indexFrom,
  largest,
  memberOf,
} from './accusations.ts'
import { type Cause, FINDING_KINDS, type Finding, type FindingKind } from './finding.ts'
import { outageFindings } from './outages.ts'
import { findSplit } from './split.ts'
import { LOG_SYSTEMS, usesUdp } from './systems.ts'

export type { Finding } from './finding.ts'

/** Of each kind, only those with the most evidence are reported. */
const MAX_PER_KIND = 5

export function findingsOf(incident: Incident): Finding[] {
  const accusations = accusationsOf(incident)
  const split = findSplit(incident, accusations)
  const outages = outageFindings(incident, accusations, new Set(split?.evidence))
  const accusers = new Set(outages.flatMap(({ kind, members }) => (kind === 'accuses-many' ? members : [])))
  // What a member that accuses many sees says more about itself than about the others.
  const flapping = flaps(incident, accusations)
    .filter(({ others }) => !others.some((one) => accusers.has(one)))
    .map((flap) => withEnding(flap, outages))
  const flappers = new Set(flapping.flatMap(({ members }) => members))
  const all = [
    ...(split ? [split] : []),
    ...warningFindings(incident, accusations),
    ...outages.filter(({ kind, members }) => kind !== 'accused' || !members.some((one) => flappers.has(one))),
    ...flapping,
    ...plannedDepartures(incident, accusations),
  ]
  if (all.length === 0) return clusterDown(incident)
  return FINDING_KINDS.flatMap((kind) =>
    all
      .filter((finding) => finding.kind === kind)
      .sort((a, b) => b.evidence.length - a.evidence.length)
      .slice(0, MAX_PER_KIND)
      .sort((a, b) => (a.evidence[0] ?? 0) - (b.evidence[0] ?? 0)),
  )
}

/** A member that does not return from its last failure may have crashed since. */
function withEnding(flap: Finding, outages: readonly Finding[]): Finding {
  const staysAway = outages.some(
    ({ members, outcome }) => members[0] === flap.members[0] && outcome === 'silent',
  )
  return staysAway ? { ...flap, outcome: 'silent', causes: [...flap.causes, 'crash'] } : flap
}

/** One finding for all members that went on purpose. Removing a member that has failed is only the cleanup. */
function plannedDepartures(incident: Incident, accusations: readonly Accusation[]): Finding[] {
  const against = groupBy(accusations, ({ subject }) => subject)
  const returns = groupBy(
    eventsWhere(incident, ({ kind }) => kind === 'live'),
    memberOf,
  )
  const planned = departuresOf(incident).filter((departure) => {
    const own = against.get(memberOf(departure)) ?? []
    const last = own[indexFrom(own, departure.timeMs) - 1]
    if (last === undefined) return true
    // memberlist does not log the end of a suspicion.
    const isOver =
      incident.events[last.event]?.kind !== 'dead' && departure.timeMs - last.timeMs > EPISODE_GAP_MS
    return isOver || firstBetween(returns.get(memberOf(departure)), last.timeMs, departure.timeMs)
  })
  if (planned.length === 0) return []
  const members = distinct(planned.map(memberOf))
  return [{ kind: 'planned', members, others: [], causes: ['shutdown'], evidence: evidenceIn(planned) }]
}

/** A Redis node in a minority can flag nobody as failed, so this is all that it logs. */
function clusterDown(incident: Incident): Finding[] {
  const reports = eventsWhere(incident, ({ kind }) => kind === 'cluster-down')
  if (reports.length === 0) return []
  const members = distinct(reports.map(({ observer }) => observer))
  return [
    {
      kind: 'cluster-down',
      members,
      others: [],
      causes: ['cut-off', 'others'],
      evidence: evidenceIn(reports),
    },
  ]
}

/** The findings that need no change of belief. */
function warningFindings(incident: Incident, accusations: readonly Accusation[]): Finding[] {
  const { system, events } = incident
  const ofKind = (wanted: LoggedSignal): Indexed[] => eventsWhere(incident, ({ kind }) => kind === wanted)
  const perMember = (
    kind: FindingKind,
    cause: Cause,
    warnings: readonly Indexed[],
    keyOf = (one: Indexed) => one.observer,
  ): Finding[] =>
    [...groupBy(warnings, keyOf)].map(([member, own]) => ({
      kind,
      members: [member],
      others: [],
      causes: [cause],
      evidence: evidenceIn(own),
      durationMs: own.reduce((longest, { durationMs = 0 }) => Math.max(longest, durationMs), 0) || undefined,
    }))
  // A failed send alone may be about a host that is gone.
  const inTrouble = new Set([
    ...accusersIn(accusations),
    ...ofKind('tcp-only').map(({ observer }) => observer),
  ])
  const starts = groupBy(
    events.filter(
      ({ kind, observer, subject }) => subject === observer && (kind === 'live' || kind === 'started'),
    ),
    ({ observer }) => observer,
  )
  // A member that has just restarted refutes, once, what the others remember of it.
  const isAfterRestart = ({ evidence }: Finding): boolean => {
    const { observer, subject, timeMs } = events[evidence[0] as number] as LoggedEvent
    const start = firstBetween(starts.get(observer), timeMs - EPISODE_GAP_MS, timeMs)
    return evidence.length === 1 && subject === observer && start !== undefined
  }
  const against = groupBy(
    [...accusations, ...departuresOf(incident)].sort((a, b) => a.event - b.event),
    ({ subject }) => subject,
  )
  const seemsUp = ({ subject, timeMs }: Indexed): boolean =>
    subject !== null && !firstBetween(against.get(subject), timeMs - EPISODE_GAP_MS, timeMs + EPISODE_GAP_MS)
  return [
    ...perMember('paused', 'pause', ofKind('paused')),
    ...perMember('overloaded', 'pause', ofKind('overloaded')),
    ...perMember('rejected', 'rejected', ofKind('rejected')),
    ...perMember('conflict', 'conflict', ofKind('conflict'), memberOf).filter(
      (finding) => !isAfterRestart(finding),
    ),
    ...(usesUdp(system)
      ? [
          ...perMember(
            'cannot-send',
            'cut-off',
            ofKind('send-failed').filter(({ observer }) => inTrouble.has(observer)),
          ),
          ...blockedLinks('udp-blocked', withoutHealing(ofKind('tcp-only'), accusations)),
          ...blockedLinks('tcp-blocked', ofKind('tcp-failed').filter(seemsUp)),
        ]
      : []),
  ]
}

/** When a link heals during a probe, TCP's retransmission gets through first. That is logged once. */
function withoutHealing(warnings: readonly Indexed[], accusations: readonly Accusation[]): Indexed[] {
  const earlier = groupBy(accusations, ({ accuser }) => accuser)
  const links = groupBy(warnings, ({ observer, subject }) => `${observer} ${subject}`)
  return warnings.filter(
    ({ observer, subject, timeMs }) =>
      links.get(`${observer} ${subject}`)?.length !== 1 ||
      !firstBetween(earlier.get(observer), timeMs - EPISODE_GAP_MS, timeMs),
  )
}

/** Blames the members that the most failing links have in common. One failure alone may be a lost packet. */
function blockedLinks(kind: 'udp-blocked' | 'tcp-blocked', warnings: readonly Indexed[]): Finding[] {
  const findings: Finding[] = []
  let rest = warnings.filter(({ subject }) => subject !== null)
  while (rest.length > 1 && findings.length < MAX_PER_KIND) {
    const ends = [
      // Of a single link's ends the subject is the likelier, since the observer reaches its other peers.
      ...rest.map(({ observer, subject, event }) => ({ member: subject as number, other: observer, event })),
      ...rest.map(({ observer, subject, event }) => ({ member: observer, other: subject as number, event })),
    ]
    const candidates = [...groupBy(ends, ({ member }) => member)]
      .filter(([, own]) => own.length > 1)
      .map(([member, own]) => ({
        kind,
        members: [member],
        others: distinct(own.map(({ other }) => other)),
        evidence: evidenceIn(own),
      }))
    const best = largest(candidates, ({ others }) => others.length)
    if (best === undefined) break
    const causes = best.others.length > 1 ? ([kind] as const) : ([kind, 'others'] as const)
    findings.push({ ...best, causes, logsNeeded: best.others.length > 1 ? [] : best.members })
    rest = rest.filter(({ observer, subject }) => observer !== best.members[0] && subject !== best.members[0])
  }
  return findings
}

/** Two failures further apart than this are a flap only if a third keeps the rhythm. */
const MAX_FLAP_GAP_MS = 600_000
/** How far an interval may differ from the median, as a share of it, and still be regular. */
const PERIOD_TOLERANCE = 0.25

/** Verdicts that are closer together than this are about the same failure. */
const MIN_FLAP_GAP_MS = 10_000

/** Members that one observer sees fail, recover and fail again without a restart. */
function flaps(incident: Incident, accusations: readonly Accusation[]): Finding[] {
  const { system, members } = incident
  // Akka's unreachable members recover, whereas its downed ones never do.
  const failed = LOG_SYSTEMS[system].family === 'akka' ? 'suspect' : 'dead'
  const unplanned = new Set(evidenceIn(accusations))
  const changes = eventsWhere(
    incident,
    ({ kind, subject }) => subject !== null && [failed, 'live', 'started'].includes(kind),
  ).filter(({ kind, event }) => kind !== failed || unplanned.has(event))
  const pairs = groupBy(changes, ({ observer, subject }) => observer * members.length + (subject as number))
  const found = [...pairs.values()].flatMap((own): Finding[] => {
    // Loki logs no recovery, and people filter logs, so a new verdict implies one. Akka repeats its suspicions.
    const transitions = own.filter(({ kind, timeMs }, index) => {
      const before = own[index - 1]
      return kind !== before?.kind || (kind === 'dead' && timeMs - before.timeMs > MIN_FLAP_GAP_MS)
    })
    const failures = transitions.filter(
      ({ kind }, index) => kind === failed && transitions[index + 1]?.kind !== 'started',
    )
    const gaps = failures.slice(1).map(({ timeMs }, index) => timeMs - (failures[index] as Indexed).timeMs)
    const medianMs = gaps.toSorted((a, b) => a - b)[gaps.length >> 1]
    // Without a recovery, the second line may be that of a new Consul leader that is catching up.
    const isRepeat =
      failures.length === 2 && transitions[transitions.indexOf(failures[0] as Indexed) + 1] === failures[1]
    if (medianMs === undefined || isRepeat) return []
    const regular = gaps.filter((gap) => Math.abs(gap - medianMs) <= PERIOD_TOLERANCE * medianMs)
    const isPeriodic = regular.length >= Math.max(2, 0.75 * gaps.length)
    if (!isPeriodic && medianMs > MAX_FLAP_GAP_MS) return []
    const { subject, observer } = own[0] as Indexed
    const evidence = evidenceIn(transitions.slice(transitions.indexOf(failures[0] as Indexed)))
    return [
      {
        kind: 'flapping',
        members: [subject as number],
        others: [observer],
        causes: ['cut-off', 'pause', 'restart', 'others'],
        logsNeeded: [subject as number],
        evidence,
        failures: failures.length,
        periodMs: isPeriodic ? medianMs : undefined,
      },
    ]
  })
  return [...groupBy(found, ({ members }) => members[0]).values()].flatMap(
    (own) => largest(own, ({ failures = 0 }) => failures) ?? [],
  )
}
