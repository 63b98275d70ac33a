/** Each member's history in the logs: the worst state that any other member's log held for it, over time. */
import { stopsObserver } from '../../session/incident/logged-frame.ts'
import { BELIEFS, DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import { type Incident, isLoggedBelief } from '../../sim/trace/incident.ts'
import { drawnBelief } from './text.ts'

interface Lane {
  /** Each state lasts from its event until the next. Before the first, nothing is known. */
  readonly changes: { readonly event: number; readonly belief: number }[]
  /** The signals about the member, and those in its own log that name nobody. */
  readonly signals: number[]
}

const WORST_FIRST = [DEAD, REMOVED, SUSPECT, LIVE]

/** Returns a lane for each member. */
export function lanesOf({ members, events }: Incident): readonly Lane[] {
  const lanes = members.map((): Lane => ({ changes: [], signals: [] }))
  const counts = members.map(() => BELIEFS.map(() => 0))
  /** By observer: its beliefs, by subject. */
  const held = members.map(() => new Map<number, number>())
  events.forEach((logged, event) => {
    const { kind, observer, subject } = logged
    const own = held[observer] as Map<number, number>
    const hold = (member: number, next: number): void => {
      const count = counts[member] as number[]
      const old = own.get(member) ?? UNKNOWN
      count[old] = (count[old] as number) - 1
      count[next] = (count[next] as number) + 1
      if (next === UNKNOWN) own.delete(member)
      else own.set(member, next)
      const belief = WORST_FIRST.find((each) => (count[each] as number) > 0) ?? UNKNOWN
      const { changes } = lanes[member] as Lane
      if (belief !== changes.at(-1)?.belief) changes.push({ event, belief })
    }
    if (stopsObserver(logged)) for (const member of own.keys()) hold(member, UNKNOWN)
    if (!isLoggedBelief(kind)) lanes[subject ?? observer]?.signals.push(event)
    else if (subject !== null && subject !== observer) hold(subject, drawnBelief(kind))
  })
  return lanes
}
