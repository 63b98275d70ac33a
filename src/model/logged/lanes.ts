/** Computes the lanes of real logs: how the beliefs about each member, or each host's about one member, changed. */
import { stopsObserver } from '../../session/incident/logged-frame.ts'
import { BELIEFS, DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { type Incident, isLoggedBelief } from '../../sim/trace/incident.ts'
import { drawnBelief } from './text.ts'

export interface LoggedLane {
  /**
   * Each belief holds from its event (an index) until the next change. Before the first change it is unknown.
   */
  readonly changes: { readonly event: number; readonly belief: number }[]
  /**
   * The indexes of events that change no belief and are about this member, or are in its log and name no
   * member.
   */
  readonly signals: number[]
}

const WORST_FIRST = [DEAD, REMOVED, SUSPECT, LIVE]

/** Returns a lane for each member, with the worst belief that any other member logged about it. */
export function lanesOf({ members, events }: Incident): readonly LoggedLane[] {
  const lanes = members.map((): LoggedLane => ({ changes: [], signals: [] }))
  const counts = members.map(() => BELIEFS.map(() => 0))
  /** Each observer's current beliefs, as a map from member to belief. */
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
      const { changes } = lanes[member] as LoggedLane
      if (belief !== changes.at(-1)?.belief) changes.push({ event, belief })
    }
    if (stopsObserver(logged)) for (const member of own.keys()) hold(member, UNKNOWN)
    if (!isLoggedBelief(kind)) lanes[subject ?? observer]?.signals.push(event)
    else if (subject !== null && subject !== observer) hold(subject, drawnBelief(kind))
  })
  return lanes
}

/** Returns a lane for each host, with the belief that it logged about one member. */
export function lanesAbout({ members, events }: Incident, member: number): readonly LoggedLane[] {
  const lanes = members.map((): LoggedLane => ({ changes: [], signals: [] }))
  for (const [event, logged] of events.entries()) {
    const { kind, observer, subject } = logged
    if (observer === member) continue
    const { changes } = lanes[observer] as LoggedLane
    if (stopsObserver(logged)) changes.push({ event, belief: UNKNOWN })
    else if (subject === member && isLoggedBelief(kind)) changes.push({ event, belief: drawnBelief(kind) })
  }
  return lanes
}
