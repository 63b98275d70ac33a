/** Finds a partition: two observers that each hold the other, and at least one more member, to be down at once. */

import { distinct, groupBy, indexFrom } from '../../../sim/core/lists.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'
import { type Accusation, EPISODE_GAP_MS } from './accusations.ts'
import { type Case, type Evidence, explaining } from './cases.ts'
import type { Finding } from './finding.ts'
import { longestOf } from './outage-rows.ts'
import { hasKnownLength } from './outages.ts'

interface Sides {
  readonly sides: readonly [readonly number[], readonly number[]]
  readonly timeMs: number
}

/** One finding for each pair of sides. Takes the outages across them out of `open`. */
export function splitFindings(open: Set<Case>, { incident, cases }: Evidence): Finding[] {
  const splits = splitsIn(incident).flatMap(({ sides, timeMs }) => {
    const around = cases.slice(
      indexFrom(cases, timeMs - EPISODE_GAP_MS),
      indexFrom(cases, timeMs + EPISODE_GAP_MS),
    )
    const accusations = around.flatMap((one) => one.accusations)
    const [members, others] = completeSides(sides, accusations)
    const [near, far] = [new Set(members), new Set(others)]
    const crosses = ({ accuser, subject }: Accusation): boolean =>
      accuser !== null && ((near.has(accuser) && far.has(subject)) || (far.has(accuser) && near.has(subject)))
    // When a partition heals, stale verdicts spread to both sides and cause brief outages, which count as part of it. A
    // member that stays down is left out, because it may really have failed.
    const isEcho = ({ outage, outcome }: Case): boolean =>
      (near.has(outage.member) || far.has(outage.member)) && (outcome === 'back' || outcome === 'refuted')
    const isAcross = ({ accusations, outcome }: Case): boolean =>
      (outcome === 'silent' ? accusations.slice(-1) : accusations).some(crosses)
    const across = around.filter((one) => (isAcross(one) || isEcho(one)) && open.delete(one))
    return across.length > 0 ? { members, others, across } : []
  })
  return [...groupBy(splits, ({ members, others }) => `${members} ${others}`).values()].map((repeats) => {
    const { members = [], others = [] } = repeats[0] ?? {}
    const explained = explaining(repeats.flatMap(({ across }) => across))
    const ended = explained.outages.filter(hasKnownLength)
    const durationMs = ended.length > 0 ? longestOf(ended).durationMs : undefined
    return { kind: 'split', members, others, causes: ['partition'], durationMs, ...explained }
  })
}

/**
 * Extends the sides with members that were only suspected. A member that is in conflict with just one side joins the
 * other.
 */
function completeSides([near, far]: Sides['sides'], accusations: readonly Accusation[]): Sides['sides'] {
  const opponentsOf = (side: ReadonlySet<number>): number[] =>
    accusations.flatMap(({ accuser, subject, firstHand }) => {
      if (!firstHand || accuser === null) return []
      return side.has(accuser) ? subject : side.has(subject) ? accuser : []
    })
  const [ofNear, ofFar] = [opponentsOf(new Set(near)), opponentsOf(new Set(far))]
  const complete = (side: readonly number[], candidates: number[], excluded: ReadonlySet<number>): number[] =>
    distinct([...side, ...candidates.filter((member) => !excluded.has(member))])
  return [
    complete(near, ofFar, new Set([...far, ...ofNear])),
    complete(far, ofNear, new Set([...near, ...ofFar])),
  ]
}

/**
 * Replays the events to find splits. Of those within two minutes of each other, only the one with the most members is
 * kept.
 */
function splitsIn({ system, members, events }: Incident): Sides[] {
  // memberlist does not log the end of a suspicion, so only its verdicts count.
  const downKinds = LOG_SYSTEMS[system].family === 'memberlist' ? ['dead'] : ['suspect', 'dead']
  /** For each observer, since when it holds each member to be down, oldest first. */
  const downSince = members.map(() => new Map<number, number>())
  function downAt(observer: number, timeMs: number): Map<number, number> {
    const down = downSince[observer] as Map<number, number>
    for (const [member, sinceMs] of down) {
      if (timeMs - sinceMs <= EPISODE_GAP_MS) break
      down.delete(member)
    }
    return down
  }

  const splits: Sides[] = []
  let bestSize = 0
  for (const { kind, observer, subject, timeMs } of events) {
    if (subject === null || subject === observer) continue
    const mine = downAt(observer, timeMs)
    const isDown = downKinds.includes(kind)
    if (isDown || kind === 'live' || kind === 'left') mine.delete(subject)
    if (!isDown) continue
    mine.set(subject, timeMs)
    if (mine.size < 2) continue
    const rival = [...mine.keys()].find(
      (member) =>
        downSince[member]?.has(observer) &&
        downAt(member, timeMs).has(observer) &&
        downAt(member, timeMs).size > 1,
    )
    if (rival === undefined) continue
    const theirs = downAt(rival, timeMs)
    const isSame = timeMs - (splits.at(-1)?.timeMs ?? -Infinity) <= EPISODE_GAP_MS
    if (isSame && mine.size + theirs.size <= bestSize) continue
    // A member that both hold to be down is on neither side.
    const only = (a: Map<number, number>, b: Map<number, number>): number[] =>
      [...a.keys()].filter((member) => !b.has(member)).sort((x, y) => x - y)
    const [near, far] = [only(theirs, mine), only(mine, theirs)]
    if (near.length < 2 || far.length < 2) continue
    bestSize = mine.size + theirs.size
    if (isSame) splits.pop()
    splits.push({ sides: (near[0] as number) < (far[0] as number) ? [near, far] : [far, near], timeMs })
  }
  return splits
}
