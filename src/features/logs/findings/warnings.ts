/** Builds the findings that come from warning lines, such as a logged pause or a name conflict. */

import { distinct, firstBetween, groupBy, largest } from '../../../sim/core/lists.ts'
import type { LoggedSignal } from '../../../sim/trace/incident.ts'
import { usesUdp } from '../parsing/systems.ts'
import {
  type Accusation,
  accusersIn,
  accuses,
  EPISODE_GAP_MS,
  evidenceIn,
  type Indexed,
  isStart,
  memberOf,
  TOGETHER_MS,
} from './accusations.ts'
import { type Case, type Evidence, explaining } from './cases.ts'
import type { Cause, Finding, FindingKind } from './finding.ts'
import { lengthOf } from './outages.ts'

/** The most findings about blocked UDP, or about blocked TCP. Each one takes another pass over the warnings. */
const MAX_BLOCKED = 5

/** Takes the outages that the warnings explain out of `open`. */
export function warningFindings(open: Set<Case>, evidence: Evidence): Finding[] {
  const suffered = groupBy([...open], ({ outage }) => outage.member)
  const alleged = groupBy([...open], ({ loneAccuser }) => loneAccuser)
  return findWarnings(evidence).map((finding) => {
    const warnings = finding.evidence.map((event) => evidence.events[event] as Indexed)
    const isNear = (timeMs: number): boolean =>
      firstBetween(warnings, timeMs - TOGETHER_MS, timeMs + TOGETHER_MS) !== undefined
    function explainsOwn({ outage, outcome }: Case): boolean {
      if (outcome === 'restarted') return false
      if (finding.kind !== 'paused')
        return isNear(outage.startMs) && (outage.worst === 'suspect' || finding.causes[0] === 'wrong-address')
      // A pause is logged when it is over.
      if (outage.durationMs !== undefined) return isNear(outage.startMs + outage.durationMs)
      return firstBetween(warnings, outage.lastMs, outage.lastMs + TOGETHER_MS) !== undefined
    }
    function explainsAlleged({ outage, timeMs }: Case): boolean {
      if (!isNear(timeMs)) return false
      // After a pause, a host soon hears from a healthy member again.
      if (finding.kind === 'paused') return lengthOf(outage) <= EPISODE_GAP_MS
      return finding.kind === 'cannot-send' || finding.kind === 'udp-blocked'
    }
    const explained = finding.members.flatMap((member) => [
      ...(suffered.get(member) ?? []).filter(explainsOwn),
      ...(alleged.get(member) ?? []).filter(explainsAlleged),
    ])
    const cases = explained.filter((one) => open.delete(one))
    return { ...finding, ...explaining(cases, finding.evidence) }
  })
}

function findWarnings(evidence: Evidence): Finding[] {
  const { incident, events, cases } = evidence
  const byKind = groupBy(events, ({ kind }) => kind)
  const ofKind = (kind: LoggedSignal): Indexed[] => byKind.get(kind) ?? []
  const perMember = (kind: FindingKind, cause: Cause, warnings: readonly Indexed[]): Finding[] =>
    [...groupBy(warnings, ({ observer }) => observer)].map(([member, own]) => ({
      kind,
      members: [member],
      others: [],
      causes: [cause],
      outages: [],
      evidence: evidenceIn(own),
      durationMs: own.reduce((longest, { durationMs = 0 }) => Math.max(longest, durationMs), 0) || undefined,
    }))
  const findings = [
    ...perMember('paused', 'pause', ofKind('paused')),
    ...perMember('overloaded', 'pause', ofKind('overloaded')),
    ...perMember('rejected', 'rejected', ofKind('rejected')),
    ...conflicts(ofKind('conflict'), evidence),
  ]
  if (!usesUdp(incident.system)) return findings

  const accusations = cases.flatMap((one) => one.accusations).sort((a, b) => a.event - b.event)
  // A failed send is a finding only if the host has other trouble too, because the recipient may simply be gone.
  const inTrouble = new Set([
    ...accusersIn(accusations),
    ...ofKind('tcp-only').map(({ observer }) => observer),
  ])
  // In a merged file, a failed send has its host's local address but a suspicion does not, so they are matched by time.
  const unattributed = accusations.filter(({ observer }) => incident.members[observer]?.merged)
  for (const { observer, timeMs } of ofKind('send-failed'))
    if (firstBetween(unattributed, timeMs - TOGETHER_MS, timeMs + TOGETHER_MS)) inTrouble.add(observer)
  const against = groupBy(
    events.filter((one) => accuses(one) || one.kind === 'left' || one.kind === 'stopped'),
    memberOf,
  )
  const seemsUp = ({ subject, timeMs }: Indexed): boolean =>
    subject !== null && !firstBetween(against.get(subject), timeMs - EPISODE_GAP_MS, timeMs + EPISODE_GAP_MS)
  return [
    ...findings,
    ...perMember(
      'cannot-send',
      'cut-off',
      ofKind('send-failed').filter(({ observer }) => inTrouble.has(observer)),
    ),
    ...blockedLinks('udp-blocked', withoutHealing(ofKind('tcp-only'), accusations), evidence),
    ...blockedLinks('tcp-blocked', ofKind('tcp-failed').filter(seemsUp), evidence),
  ]
}

function conflicts(warnings: readonly Indexed[], { writtenBy }: Evidence): Finding[] {
  const findingFor = (own: readonly Indexed[], causes: Finding['causes']): Finding => ({
    kind: 'conflict',
    members: distinct(own.map(memberOf)),
    others: [],
    causes,
    outages: [],
    evidence: evidenceIn(own),
  })
  const startBefore = ({ observer, timeMs }: Indexed): Indexed | undefined =>
    firstBetween(writtenBy(observer).filter(isStart), timeMs - EPISODE_GAP_MS, timeMs)
  function dispute(own: readonly Indexed[]): Finding[] {
    const first = own[0] as Indexed
    const outvoted = own.find(({ detail }) => detail === 'outvoted')
    // A recent start is cited too, because it shows that the process that lost the name was the newcomer.
    if (outvoted) return [findingFor(own.concat(startBefore(outvoted) ?? []), ['conflict'])]
    // After a restart, a member refutes its old state once. memberlist logs that like a conflict, but it is normal.
    const isAfterRestart = own.length === 1 && first.subject === first.observer && startBefore(first)
    return isAfterRestart ? [] : [findingFor(own, ['conflict'])]
  }
  // Pings from loopback that are meant for other members all point to one wrong address, so they make one finding.
  const looped = warnings.filter(({ detail }) => detail === 'loopback')
  const disputes = groupBy(
    warnings.filter(({ detail }) => detail !== 'loopback'),
    memberOf,
  )
  return [
    ...(looped.length > 0 ? [findingFor(looped, ['wrong-address', 'conflict'])] : []),
    ...[...disputes.values()].flatMap(dispute),
  ]
}

/**
 * Drops a link's only "TCP but not UDP" warning if its observer had just accused someone. When a network heals during a
 * probe, TCP retransmits and gets through while the UDP ping stays lost, so that warning shows no blocked port.
 */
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
function blockedLinks(
  kind: 'udp-blocked' | 'tcp-blocked',
  warnings: readonly Indexed[],
  { mayHaveLog }: Evidence,
): Finding[] {
  const findings: Finding[] = []
  let rest = warnings.filter(({ subject }) => subject !== null)
  while (rest.length > 1 && findings.length < MAX_BLOCKED) {
    const ends = [
      // Subjects come first, so that they win a tie. For a single link, the observer still reaches its other peers.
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
    const logsNeeded = best.others.length > 1 ? [] : best.members.filter((member) => !mayHaveLog(member))
    findings.push({ ...best, causes, logsNeeded, outages: [] })
    rest = rest.filter(({ observer, subject }) => observer !== best.members[0] && subject !== best.members[0])
  }
  return findings
}
