/**
 * Collects the evidence for the findings. A case is an unplanned outage together with its context: who accused the
 * member at the time, and what became of it.
 */

import { distinct, firstBetween, groupBy, indexFrom } from '../../../sim/core/lists.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'
import {
  type Accusation,
  accusersIn,
  accuses,
  EPISODE_GAP_MS,
  type Indexed,
  isStart,
  memberOf,
  PROBE_LAG_MS,
  TOGETHER_MS,
} from './accusations.ts'
import type { Finding } from './finding.ts'
import { endOf } from './outage-rows.ts'
import type { Outage } from './outages.ts'

/** The fault is put on the accused member only with this many independent accusers. Fewer could be cut off themselves. */
export const MIN_WITNESSES = 3
/** At most this many simultaneous outages are compared, which bounds the work when very many members fail at once. */
const MAX_LOST_WITH = 256
/** At most this many neighbouring outages, or reporters of one outage, are compared. This avoids quadratic time. */
const MAX_COMPARED = 8

/** An unplanned outage. The fields about its accusers also count the member's outages within two minutes of it. */
export interface Case {
  readonly outage: Outage
  readonly timeMs: number
  readonly accusations: readonly Accusation[]
  /** The members whose own detectors raised an accusation. */
  readonly witnesses: readonly number[]
  readonly isConfirmed: boolean
  /** More than one member accused it. */
  readonly isShared: boolean
  /** The only member that accused it, if there is just one. */
  readonly loneAccuser?: number
  readonly outcome: NonNullable<Finding['outcome']>
  /** The member has no later outage. */
  readonly isLast: boolean
}

export interface Evidence {
  readonly incident: Incident
  readonly events: readonly Indexed[]
  /** In order of time. */
  readonly cases: readonly Case[]
  /** The events of a member's own log. */
  writtenBy(member: number): readonly Indexed[]
  /**
   * Whether the member's log seems unfiltered (it has the member's start, or no event at all), and so would show a
   * restart.
   */
  hasWholeLog(member: number): boolean
  /** Whether the member's log has lines both at or before `fromMs` and at or after `toMs`. */
  logCovers(member: number, fromMs: number, toMs: number): boolean
  /** Whether the member's log may be among those given. If so, the user is not asked for it. */
  mayHaveLog(member: number): boolean
  /** Whether a third host's log covers the outage and does not accuse the member. */
  isDisputed(one: Case): boolean
  /** The member's outages during or near a period, if more than one member accused it in them. */
  sharedDuring(member: number, fromMs: number, toMs: number): Case[]
  /** The outages of other members that the same observers saw at the same time. */
  lostWith(one: Case): Case[]
}

export function evidenceOf(
  incident: Incident,
  events: readonly Indexed[],
  outages: readonly Outage[],
  hasAnonymousFile = false,
): Evidence {
  const written = groupBy(events, ({ observer }) => observer)
  const writtenBy = (member: number): readonly Indexed[] => written.get(member) ?? []
  const byMember = new Map(
    [...groupBy(outages, ({ member }) => member)].map(([member, own]) => [
      member,
      casesOf(own, incident, events, writtenBy),
    ]),
  )
  const cases = [...byMember.values()].flat().sort((a, b) => a.timeMs - b.timeMs)
  // An unidentified host may be any member except those that it accuses. A merged file may hold any member's log.
  const unknownHosts = [...incident.members.entries()]
    .filter(([, { unnamed, labelled }]) => unnamed || labelled)
    .map(([host, { merged }]) => (merged ? [] : writtenBy(host).filter(accuses)))
    .map((accusations) => new Set(accusations.map(({ subject }) => subject)))
  // In a merged file, most of a member's lines cannot be attributed to it, so no member's log counts as whole.
  const hasMerged = incident.members.some(({ merged }) => merged)
  const started = new Set(events.filter((one) => isStart(one) && one.subject === one.observer).map(memberOf))
  const hosts = [...incident.members.entries()].flatMap(([host, { quiet, merged }]) =>
    (quiet || written.has(host)) && !merged ? host : [],
  )
  function logCovers(member: number, fromMs: number, toMs: number): boolean {
    const { logStartMs = Infinity, logEndMs = -Infinity } = incident.members[member] ?? {}
    const own = writtenBy(member)
    const firstMs = Math.min(logStartMs, own[0]?.timeMs ?? Infinity)
    const lastMs = Math.max(logEndMs, own.at(-1)?.timeMs ?? -Infinity)
    return firstMs <= fromMs && lastMs >= toMs
  }
  return {
    incident,
    events,
    cases,
    writtenBy,
    hasWholeLog: (member) => !hasMerged && (started.has(member) || incident.members[member]?.quiet === true),
    logCovers,
    isDisputed: ({ outage: { member, reporters, startMs, lastMs } }) =>
      hosts.some(
        (host) =>
          host !== member && !reporters.includes(host) && logCovers(host, startMs, lastMs + PROBE_LAG_MS),
      ),
    mayHaveLog: (member) =>
      hasAnonymousFile ||
      written.has(member) ||
      incident.members[member]?.quiet === true ||
      unknownHosts.some((accused) => !accused.has(member)),
    sharedDuring(member, fromMs, toMs) {
      const own = byMember.get(member) ?? []
      const from = Math.max(0, indexFrom(own, fromMs - TOGETHER_MS) - 1)
      return own
        .slice(from, indexFrom(own, toMs + TOGETHER_MS + 1))
        .filter(({ isShared, outage }) => isShared && endOf(outage) >= fromMs - TOGETHER_MS)
    },
    lostWith({ outage, timeMs }) {
      const from = indexFrom(cases, timeMs - TOGETHER_MS)
      const to = Math.min(from + MAX_LOST_WITH, indexFrom(cases, timeMs + TOGETHER_MS))
      return cases.slice(from, to).filter((other) => isLostWith(outage, other.outage, incident))
    },
  }
}

/** Whether one observer lost both members at once. A merged file does not count, because it has several observers. */
function isLostWith(one: Outage, other: Outage, { members }: Incident): boolean {
  return (
    one.member !== other.member &&
    !one.beganEarlier &&
    !other.beganEarlier &&
    Math.min(endOf(one), endOf(other)) > Math.max(one.startMs, other.startMs) &&
    one.reporters.slice(0, MAX_COMPARED).some((by) => !members[by]?.merged && other.reporters.includes(by))
  )
}

/** Builds the cases of one member from `all` its outages. */
function casesOf(
  all: readonly Outage[],
  { system }: Incident,
  events: readonly Indexed[],
  writtenBy: Evidence['writtenBy'],
): Case[] {
  const own = all
    .filter(({ isPlanned }) => !isPlanned)
    .map((outage) => {
      const accusations = outage.evidence.map((event) => events[event] as Indexed).filter(accuses)
      const witnesses = accusersIn(accusations.filter(({ firstHand }) => firstHand))
      return { outage, accusations, witnesses, isConfirmed: accusations.some((one) => one.isConfirmed) }
    })
  return own.map(({ outage, accusations }, index) => {
    const { startMs, lastMs, ending } = outage
    const near = own
      .slice(Math.max(0, index - MAX_COMPARED), index + MAX_COMPARED + 1)
      .filter(
        (other) => Math.max(other.outage.startMs - lastMs, startMs - other.outage.lastMs) <= EPISODE_GAP_MS,
      )
    const witnesses = distinct(near.flatMap((one) => one.witnesses))
    const reporters = new Set(near.flatMap((one) => one.outage.reporters))
    const isConfirmed = near.some((one) => one.isConfirmed)
    const isDeclared = near.some((one) => one.accusations.some(({ kind }) => kind === 'dead'))
    const isLast = outage === all.at(-1)

    let outcome: Case['outcome'] = 'silent'
    if (ending === 'restarted') outcome = 'restarted'
    else if (ending === 'refuted') outcome = isDeclared ? 'back' : 'refuted'
    else if (ending === 'came-back' || (!isLast && outage.worst === 'dead')) outcome = 'back'
    else if (firstBetween(writtenBy(outage.member), startMs)) outcome = 'running'
    // memberlist's accusers log nothing when a suspicion is refuted.
    else if (LOG_SYSTEMS[system].family === 'memberlist' && !isDeclared) outcome = 'suspected'

    const isLone = witnesses.length === 1 && reporters.size === 1 && !isConfirmed && ending !== 'restarted'
    return {
      outage,
      timeMs: startMs,
      accusations,
      witnesses,
      isConfirmed,
      isShared: reporters.size > 1 || isConfirmed,
      loneAccuser: isLone ? witnesses[0] : undefined,
      outcome,
      isLast,
    }
  })
}

export const membersOf = (cases: readonly Case[]): number[] =>
  distinct(cases.map(({ outage }) => outage.member))

/** Returns a finding's `outages` and `evidence` for these cases. `more` has the indexes of further events to cite. */
export function explaining(
  cases: readonly Case[],
  more: readonly number[] = [],
): Pick<Finding, 'outages' | 'evidence'> {
  const outages = cases.map(({ outage }) => outage).sort((a, b) => a.startMs - b.startMs)
  return { outages, evidence: distinct(outages.flatMap(({ evidence }) => evidence).concat(more)) }
}
