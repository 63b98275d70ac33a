/** Finds a partition: two observers that each hold the other, and at least one more member, to be down at once. */
import type { Incident } from '../../sim/trace/incident.ts'
import { type Accusation, distinct, EPISODE_GAP_MS } from './accusations.ts'
import type { Finding } from './finding.ts'
import { LOG_SYSTEMS } from './systems.ts'

interface Sides {
  readonly sides: readonly [readonly number[], readonly number[]]
  readonly timeMs: number
}

/** Returns the split that takes in the most members. */
export function findSplit(incident: Incident, accusations: readonly Accusation[]): Finding | null {
  const split = largestSplit(incident)
  if (split === null) return null
  const around = accusations.filter(({ timeMs }) => Math.abs(timeMs - split.timeMs) <= EPISODE_GAP_MS)
  const [members, others] = completeSides(split.sides, around)
  const [one, other] = [new Set(members), new Set(others)]
  const crosses = (from: number | null, to: number | null): boolean =>
    from !== null && to !== null && ((one.has(from) && other.has(to)) || (other.has(from) && one.has(to)))
  const crossing = around.filter(({ accuser, subject }) => crosses(accuser, subject))
  if (crossing[0] === undefined) return null
  const healed = incident.events.find(
    ({ kind, observer, subject, timeMs }) =>
      kind === 'live' && timeMs > split.timeMs && crosses(observer, subject),
  )
  const evidence = crossing.map(({ event }) => event)
  const durationMs = healed && healed.timeMs - crossing[0].timeMs
  return { kind: 'split', members, others, causes: ['partition'], evidence, durationMs }
}

/** Adds the members that have no verdict yet. One that exchanges accusations with only one side is on the other. */
function completeSides(sides: Sides['sides'], accusations: readonly Accusation[]): Sides['sides'] {
  const [near, far] = sides.map((side) => {
    const own = new Set(side)
    const opponents = accusations.flatMap(({ accuser, subject, firstHand }) => {
      if (!firstHand || accuser === null) return []
      return own.has(accuser) ? subject : own.has(subject) ? accuser : []
    })
    return new Set(opponents)
  }) as [Set<number>, Set<number>]
  const known = new Set(sides.flat())
  const only = (a: Set<number>, b: Set<number>): number[] =>
    [...a].filter((one) => !b.has(one) && !known.has(one))
  return [distinct([...sides[0], ...only(far, near)]), distinct([...sides[1], ...only(near, far)])]
}

function largestSplit({ system, members, events }: Incident): Sides | null {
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

  let best: Sides | null = null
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
    if (mine.size + theirs.size <= bestSize) continue
    // A member that both hold to be down is on neither side.
    const only = (a: Map<number, number>, b: Map<number, number>): number[] =>
      [...a.keys()].filter((member) => !b.has(member)).sort((x, y) => x - y)
    const [near, far] = [only(theirs, mine), only(mine, theirs)]
    if (near.length < 2 || far.length < 2) continue
    bestSize = mine.size + theirs.size
    best = { sides: (near[0] as number) < (far[0] as number) ? [near, far] : [far, near], timeMs }
  }
  return best
}
