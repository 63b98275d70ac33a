/** Sums up the outages of one member, and lists the causes that its lines do not rule out. */

import { distinct, firstBetween, indexFrom, largest } from '../../../sim/core/lists.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'
import {
  EPISODE_GAP_MS,
  evidenceIn,
  type Indexed,
  isAccusation,
  MIN_REPEAT_MS,
  PROBE_LAG_MS,
  TOGETHER_MS,
} from './accusations.ts'
import { type Case, type Evidence, explaining, MIN_WITNESSES, membersOf } from './cases.ts'
import type { Cause, Finding } from './finding.ts'
import { endOf } from './outage-rows.ts'
import { lengthOf } from './outages.ts'

/** Failures further apart than this count as flapping only if they recur at a regular interval. */
const MAX_FLAP_GAP_MS = 600_000
/** How far an interval may differ from the median, as a share of it, and still be regular. */
const PERIOD_TOLERANCE = 0.25

const isUnresolved = ({ outcome }: Case): boolean => ['silent', 'suspected', 'running'].includes(outcome)

/** Builds the finding for one member's cases. Only outages that pass `mayBeCompany` are listed in `lostWith`. */
export function memberFinding(
  own: readonly Case[],
  evidence: Evidence,
  mayBeCompany: (one: Case) => boolean,
): Finding {
  const longest = largest(own, ({ outage }) => lengthOf(outage)) as Case
  const last = own.at(-1) as Case
  // The finding describes the longest outage. But if that was only a suspicion, and an unresolved outage follows soon
  // after, it describes the later one, because the member may still be down.
  const isOpen = isUnresolved(last) && last.timeMs - endOf(longest.outage) <= EPISODE_GAP_MS
  const main = isOpen && longest.outage.worst === 'suspect' ? last : longest
  const { member, durationMs, beganEarlier } = main.outage
  const lostWith = membersOf(evidence.lostWith(main).filter(mayBeCompany))
  const ownLog = ownLogDuring(main, evidence)
  const causes = causesOf(main, ownLog, lostWith.length > 0, evidence)

  const others = distinct(own.flatMap(({ outage }) => outage.reporters))
  const witnesses = new Set(own.flatMap((one) => one.witnesses))
  const { isFlapping, ...rhythm } = rhythmOf(own, evidence)
  return {
    kind: isFlapping ? 'flapping' : own.some(({ isShared }) => isShared) ? 'accused-by-many' : 'accused',
    members: [member],
    others,
    causes,
    logsNeeded: causes.length > 1 && !evidence.mayHaveLog(member) ? [member] : [],
    lostWith: causes.includes('partition') ? lostWith : [],
    hearsay: others.filter((other) => !witnesses.has(other)),
    isConfirmed: own.some(({ isConfirmed }) => isConfirmed),
    outcome: (isOpen ? last : main).outcome,
    isRepeated: own.length > 1,
    ownLog: ownLog.state,
    durationMs: beganEarlier ? undefined : durationMs,
    ...rhythm,
    ...explaining(own, evidenceIn(ownLog.lines)),
  }
}

function rhythmOf(
  own: readonly Case[],
  { incident }: Evidence,
): Pick<Finding, 'failures' | 'periodMs'> & { readonly isFlapping: boolean } {
  // In Akka, suspicions count as failures, because a member that is declared dead (downed) never comes back.
  const isAkka = LOG_SYSTEMS[incident.system].family === 'akka'
  const failures = own.filter(({ outage }) => isAkka || outage.worst === 'dead')
  const gaps = failures.slice(1).map(({ timeMs }, index) => timeMs - (failures[index] as Case).timeMs)
  const medianMs = gaps.toSorted((a, b) => a - b)[gaps.length >> 1]
  if (medianMs === undefined || medianMs <= MIN_REPEAT_MS) return { isFlapping: false }
  const regular = gaps.filter((gap) => Math.abs(gap - medianMs) <= PERIOD_TOLERANCE * medianMs)
  const isPeriodic = regular.length >= Math.max(2, 0.75 * gaps.length)
  const hasRestarts = failures.some(({ outcome }) => outcome === 'restarted')
  return {
    isFlapping: !hasRestarts && (isPeriodic || medianMs <= MAX_FLAP_GAP_MS),
    failures: failures.length,
    periodMs: isPeriodic ? medianMs : undefined,
  }
}

interface OwnLog {
  readonly state: Finding['ownLog']
  /** The member's log covers the outage, and so would show a restart. */
  readonly isSupplied: boolean
  /** The lines from which `state` was read. */
  readonly lines: readonly Indexed[]
}

/**
 * Reads the member's own log during its outage. A paused process writes nothing, but one that is cut off accuses
 * others.
 */
function ownLogDuring(
  { outage, outcome }: Case,
  { incident, writtenBy, hasWholeLog, logCovers }: Evidence,
): OwnLog {
  const { member, startMs, durationMs } = outage
  const written = incident.members[member]?.merged ? [] : writtenBy(member)
  const between = (fromMs: number, toMs: number): readonly Indexed[] =>
    written.slice(indexFrom(written, fromMs), indexFrom(written, toMs + 1))
  const endMs = endOf(outage)
  const during = between(startMs - PROBE_LAG_MS, endMs - PROBE_LAG_MS)
  const loss = during.find(
    ({ kind, subject }) => kind === 'cluster-down' || (isAccusation(kind) && subject !== member),
  )
  const demotions = between(startMs, endMs + TOGETHER_MS).filter(({ kind }) => kind === 'demoted')
  // A log without its start, and without an event near the outage, may have been cut or filtered.
  const isWhole = hasWholeLog(member) || between(startMs, endMs + TOGETHER_MS).length > 0
  // A refutation shows that the log covers that moment. Otherwise its first and last lines must span the outage.
  const isSupplied = isWhole && (outcome === 'refuted' || logCovers(member, startMs, endMs - PROBE_LAG_MS))
  if (outcome === 'restarted' || outcome === 'refuted')
    return { state: undefined, isSupplied, lines: demotions }
  if (loss) return { state: 'lost-others', isSupplied, lines: [loss, ...demotions] }
  const isSilent = isSupplied && during.length === 0 && durationMs !== undefined
  return { state: isSilent ? 'silent' : undefined, isSupplied, lines: demotions }
}

/** The causes that could explain all the outages of a group of members that were lost together. */
export function causesOfGroup(cases: readonly Case[], evidence: Evidence): Finding['causes'] {
  return cases
    .map((one) => causesOf(one, ownLogDuring(one, evidence), true, evidence))
    .reduce((shared, own) => shared.filter((cause) => own.includes(cause)) as [Cause, ...Cause[]])
}

/** Lists every fault that can make a member unreachable, except those that a line rules out. */
function causesOf(one: Case, ownLog: OwnLog, hasCompany: boolean, evidence: Evidence): Finding['causes'] {
  const { outage, outcome, witnesses, isLast } = one
  const { member, startMs, lastMs, reporters } = outage
  if (outcome === 'restarted') return ['restart']
  const network: Cause[] = [outcome === 'refuted' ? 'packet-loss' : 'cut-off']
  if (hasCompany) network.unshift('partition')
  const process: Cause[] = outcome === 'silent' ? ['crash', 'pause'] : ['pause']
  if (outcome === 'suspected' && isLast) process.push('crash')
  const causes = ownLog.state === 'lost-others' ? [...network, ...process] : [...process, ...network]
  // A process in trouble may write a few more lines before it dies.
  if (outcome === 'running' && !firstBetween(evidence.writtenBy(member), lastMs)) causes.push('crash')
  // A member that came back may have restarted, unless its own log covers the outage. If no accuser is known, a
  // restart stays possible even then, because a new process may have written the refutation.
  const isCovered = ownLog.isSupplied && !outage.beganEarlier
  if (!isUnresolved(one) && (reporters.length === 0 || !isCovered)) causes.push('restart')

  const trusted = witnesses.filter((witness) =>
    evidence.sharedDuring(witness, startMs, startMs).every((own) => endOf(own.outage) < startMs),
  )
  // Redis declares a node dead only if a majority of masters agree, so the accusers are not at fault.
  const isMajority = LOG_SYSTEMS[evidence.incident.system].family === 'redis' && one.isConfirmed
  const isCertain = trusted.length >= MIN_WITNESSES || isMajority
  if (!isCertain && !(hasCompany && one.isShared)) causes.push('others')
  return causes as [Cause, ...Cause[]]
}
