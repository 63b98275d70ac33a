/** Finds one cause behind the outages of several members: their only accuser, or something that they share. */
import { distinct, EPISODE_GAP_MS, firstBetween, groupBy, largest, PROBE_LAG_MS } from './accusations.ts'
import { type Case, type Evidence, explaining, MIN_WITNESSES, membersOf } from './cases.ts'
import type { Cause, Finding } from './finding.ts'
import { endOf, rowsOf } from './outage-table.ts'
import { lengthOf } from './outages.ts'

/** A member that accuses several whom nobody else does. Takes the outages that this explains out of `open`. */
export function accuserFindings(open: Set<Case>, evidence: Evidence): Finding[] {
  return [...groupBy([...open], ({ loneAccuser }) => loneAccuser)].flatMap(([member, own]) => {
    if (member === undefined || evidence.incident.members[member]?.merged) return []
    const bursts = burstsOf(own.filter((one) => open.has(one))).flatMap((victims) => {
      const [fromMs, toMs] = spanOf(victims)
      const against = evidence.sharedDuring(member, fromMs, toMs)
      const isMany = membersOf(victims).length > 1
      // A member that is away itself explains even one false suspicion.
      const isAway = against.some(({ outage }) => endOf(outage) + PROBE_LAG_MS >= fromMs)
      for (const one of victims) if (isMany || (isAway && !one.outage.isOngoing)) open.delete(one)
      if (!isMany) return []
      // If its log ends, it may have crashed afterwards, which is a finding of its own.
      const explained = against.filter(
        (one) => one.outcome !== 'silent' && one.outcome !== 'restarted' && open.delete(one),
      )
      return { victims, against, cases: [...victims, ...explained] }
    })
    const main = largest(bursts, ({ cases }) => longestIn(cases))
    if (main === undefined) return []
    const others = membersOf(bursts.flatMap(({ victims }) => victims))
    const isCorroborated = main.against.some(({ witnesses }) => witnesses.length >= MIN_WITNESSES)
    const lostWith = membersOf(
      main.against
        .slice(0, 1)
        .flatMap(evidence.lostWith)
        .filter(({ witnesses }) => witnesses.length >= MIN_WITNESSES),
    )
    const causes = accuserCauses(member, main.victims, evidence)
    if (lostWith.length > 0) causes.unshift('partition')
    if (!isCorroborated) causes.push('others')
    return {
      kind: 'accuses-many',
      members: [member],
      others,
      causes,
      logsNeeded: isCorroborated ? [] : others.filter((other) => !evidence.mayHaveLog(other)),
      lostWith: lostWith.length > 0 ? lostWith : undefined,
      isConfirmed: main.against.length > 0,
      ...explaining(bursts.flatMap(({ cases }) => cases)),
    }
  })
}

const longestIn = (cases: readonly Case[]): number =>
  cases.reduce((longest, { outage }) => Math.max(longest, lengthOf(outage)), 0)

/** From the first accusation to the last. */
const spanOf = (cases: readonly Case[]): [number, number] => [
  (cases[0] as Case).timeMs,
  cases.reduce((last, { outage }) => Math.max(last, outage.lastMs), -Infinity),
]

/** Cuts outages, which are in order of time, at each long gap between accusations. */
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

function accuserCauses(
  member: number,
  victims: readonly Case[],
  { writtenBy }: Evidence,
): [Cause, ...Cause[]] {
  const probes = victims.flatMap(({ accusations }) => accusations.filter(({ firstHand }) => firstHand))
  const lastMs = probes.reduce((last, { timeMs }) => Math.max(last, timeMs), -Infinity)
  // A refutation shows that the member's accusations get out, and one of its own that it receives too.
  const isHeard = victims.some(({ outcome }) => outcome === 'refuted')
  const refutations = writtenBy(member).filter(
    ({ kind, subject }) => kind === 'accused' && subject === member,
  )
  const hears = firstBetween(refutations, spanOf(victims)[0], lastMs - PROBE_LAG_MS)
  return isHeard && hears ? ['pause', 'cut-off'] : [isHeard ? 'one-way' : 'cut-off', 'pause']
}

/** Many members that are lost at once, and fare alike. Takes their outages out of `open`. */
export function togetherFindings(open: Set<Case>, evidence: Evidence): Finding[] {
  const caseOf = new Map([...open].map((one) => [one.outage, one]))
  const fateOf = ({ outcome }: Case): Cause =>
    outcome === 'restarted' ? 'restart' : outcome === 'silent' ? 'crash' : 'pause'
  return [...groupBy([...open], fateOf)].flatMap(([fate, alike]) => {
    const groups = rowsOf(alike.map(({ outage }) => outage))
      .filter((row) => row.length > 1)
      .map((row) => row.map((outage) => caseOf.get(outage) as Case))
    return [...groupBy(groups, (group) => membersOf(group).join()).values()].map((repeats): Finding => {
      const cases = repeats.flat()
      for (const one of cases) open.delete(one)
      const members = membersOf(cases)
      const causes: [Cause, ...Cause[]] = fate === 'restart' ? [fate] : ['partition', fate]
      const hasLogs = members.some(evidence.mayHaveLog)
      if (fate === 'pause' && !hasLogs) causes.push('restart')
      if (fate !== 'restart' && !cases.some(({ isShared }) => isShared)) causes.push('others')
      return {
        kind: 'lost-together',
        members,
        others: distinct(cases.flatMap(({ outage }) => outage.reporters)),
        causes,
        logsNeeded: causes.length > 1 && !hasLogs ? members : [],
        durationMs: largest(cases, ({ outage }) => lengthOf(outage))?.outage.durationMs,
        ...explaining(cases),
      }
    })
  })
}
