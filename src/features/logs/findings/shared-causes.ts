/** Groups the outages of several members into one finding: by their only accuser, or by their time. */

import { distinct, groupBy, largest } from '../../../sim/core/lists.ts'
import { EPISODE_GAP_MS, PROBE_LAG_MS } from './accusations.ts'
import { type Case, type Evidence, explaining, MIN_WITNESSES, membersOf } from './cases.ts'
import type { Finding } from './finding.ts'
import { causesOfGroup } from './member-finding.ts'
import { endOf, rowsOf } from './outage-rows.ts'
import { lengthOf } from './outages.ts'

/**
 * Finds members that are alone in accusing several others, while other hosts' logs disagree. A healthy host also
 * logs several failures in a row, so its own log proves nothing. Takes the outages that this explains out of `open`.
 */
export function accuserFindings(open: Set<Case>, evidence: Evidence): Finding[] {
  return [...groupBy([...open], ({ loneAccuser }) => loneAccuser)].flatMap(([member, own]) => {
    if (member === undefined || evidence.incident.members[member]?.merged) return []
    const bursts = burstsOf(own.filter((one) => open.has(one))).flatMap((all) => {
      const [fromMs, toMs] = [(all[0] as Case).timeMs, (all.at(-1) as Case).outage.lastMs]
      const against = evidence
        .sharedDuring(member, fromMs, toMs)
        .filter(({ accusations }) => accusations.some(({ observer }) => observer !== member))
      // If other hosts had lost the accuser at the time, all its accusations count against it. Otherwise only those
      // that another log disputes do.
      const isAway = against.some(({ outage }) => endOf(outage) + PROBE_LAG_MS >= fromMs)
      const victims = isAway ? all : all.filter(evidence.isDisputed)
      // A refutation may name a member that only passed the accusation on, so count the accuser's own lines.
      const logged = victims.filter(({ accusations }) =>
        accusations.some(({ observer }) => observer === member),
      )
      const isMany = membersOf(logged).length > 1
      for (const one of victims) if (isMany || (isAway && !one.outage.isOngoing)) open.delete(one)
      if (!isMany) return []
      // The accuser's own outages belong to this finding too, unless it restarted or never came back. That is reported
      // separately.
      const explained = against.filter(
        (one) => one.outcome !== 'silent' && one.outcome !== 'restarted' && open.delete(one),
      )
      return { victims, against, isAway, cases: [...victims, ...explained] }
    })
    if (bursts.length === 0) return []
    const others = membersOf(bursts.flatMap(({ victims }) => victims))
    const lostWith = membersOf(
      bursts
        .flatMap(({ against }) => against.slice(0, 1))
        .flatMap(evidence.lostWith)
        .filter(({ witnesses }) => witnesses.length >= MIN_WITNESSES),
    )
    return {
      kind: 'accuses-many',
      members: [member],
      others,
      causes: ['cut-off', 'one-way', 'pause', 'partition', 'others'],
      logsNeeded: others.filter((other) => !evidence.mayHaveLog(other)),
      lostWith: lostWith.length > 0 ? lostWith : undefined,
      isConfirmed: bursts.some(({ isAway }) => isAway),
      ...explaining(bursts.flatMap(({ cases }) => cases)),
    }
  })
}

/** Splits cases, which must be sorted by time, into bursts wherever two minutes pass without an accusation. */
function burstsOf(cases: readonly Case[]): Case[][] {
  const bursts: Case[][] = []
  let lastMs = -Infinity
  for (const one of cases) {
    if (one.timeMs - lastMs > EPISODE_GAP_MS) bursts.push([])
    bursts.at(-1)?.push(one)
    lastMs = Math.max(lastMs, one.outage.lastMs)
  }
  return bursts
}

/** Finds members that were lost at once and had the same outcome. Takes their outages out of `open`. */
export function togetherFindings(open: Set<Case>, evidence: Evidence): Finding[] {
  const caseOf = new Map([...open].map((one) => [one.outage, one]))
  const fateOf = ({ outcome }: Case) => (outcome === 'restarted' || outcome === 'silent' ? outcome : 'other')
  return [...groupBy([...open], fateOf).values()].flatMap((alike) => {
    const groups = rowsOf(alike.map(({ outage }) => outage))
      .filter((row) => row.length > 1)
      .map((row) => row.map((outage) => caseOf.get(outage) as Case))
    return [...groupBy(groups, (group) => membersOf(group).join()).values()].map((repeats): Finding => {
      const cases = repeats.flat()
      for (const one of cases) open.delete(one)
      const members = membersOf(cases)
      const causes = causesOfGroup(cases, evidence)
      return {
        kind: 'lost-together',
        members,
        others: distinct(cases.flatMap(({ outage }) => outage.reporters)),
        causes,
        logsNeeded: causes.length > 1 && !members.some(evidence.mayHaveLog) ? members : [],
        durationMs: largest(cases, ({ outage }) => lengthOf(outage))?.outage.durationMs,
        ...explaining(cases),
      }
    })
  })
}
