/** The roll of the members: who is on it, and as what. */
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../../core/belief.ts'
import { pickPlaces } from '../../core/dice.ts'
import type { Env } from '../../core/protocol.ts'
import { at, type ProbeOrder, put } from './by-member.ts'
import { placeOf } from './namesakes.ts'
import { ALIVE, BURIED, GONE, NOT_LISTED, SUSPECTED, type SwimState } from './state.ts'
import { aliveOf, type Update } from './update.ts'

const BELIEFS_OF: Readonly<Record<number, number>> = {
  [NOT_LISTED]: REMOVED,
  [ALIVE]: LIVE,
  [SUSPECTED]: SUSPECT,
  [BURIED]: DEAD,
  [GONE]: REMOVED,
}

/** To look for so many members in an order is as much work as to look for one of them. */
const FEW = 32

/** Writes down what a member is now. */
export function note(
  state: SwimState,
  member: number,
  status: number,
  incarnation: number,
  { self, tick }: Env,
): void {
  const before = at(state.statuses, member)
  if (before !== status) {
    put(state.changedTicks, member, tick)
    put(state.statuses, member, status)
    if (isDeparted(before)) forget(state, member)
    if (isDeparted(status)) state.departed.push(member)
  }
  put(state.incarnations, member, incarnation)
  // Who leaves is alive to itself as long as it runs.
  const belief = member === self ? LIVE : (BELIEFS_OF[status] as number)
  put(state.beliefs, member, belief)
  put(state.stamps, member, belief === REMOVED ? ABSENT : incarnation)
}

function isDeparted(status: number): boolean {
  return status === BURIED || status === GONE
}

function forget({ departed }: SwimState, member: number): void {
  const place = departed.lastIndexOf(member)
  if (place >= 0) departed.splice(place, 1)
}

/** That a member is alive, as it is written down. */
export function aliveAs(state: SwimState, member: number): Update {
  const incarnation = at(state.incarnations, member)
  const address = at(state.addresses, member)
  return aliveOf(member, incarnation, address, at(state.metas, member), placeOf(state, member))
}

/** Takes a member off the roll and out of the order. */
export function strike(state: SwimState, member: number, env: Env): void {
  note(state, member, NOT_LISTED, 0, env)
  dropFromOrder(state, member)
}

/** Takes a member off the roll that Serf still calls failed, since it died. */
export function retire(state: SwimState, member: number, env: Env): void {
  const { changedTicks, stamps, beliefs } = state
  const [diedTick, stamp] = [at(changedTicks, member), at(stamps, member)]
  strike(state, member, env)
  put(changedTicks, member, diedTick)
  put(stamps, member, stamp)
  put(beliefs, member, DEAD)
}

/** Takes a member out of the order in which members are probed. */
export function dropFromOrder(state: SwimState, member: number): void {
  forget(state, member)
  const place = state.order.indexOf(member)
  if (place < 0) return
  state.order.splice(place, 1)
  if (place < state.next) state.next--
}

/** Whether a member of this status is taken for one that runs. */
export function isThere(status: number): boolean {
  return status === ALIVE || status === SUSPECTED
}

/** Whether a member of a status is one of those that are meant. */
export type Fits = (status: number, member: number) => boolean

/**
 * Picks some of the other members that fit, with dice for a purpose. Whoever is alive fits, but for one, and of the suspected
 * all do or none: so in a large cluster only those have to be looked at that are dead or have left.
 */
export function pickOthers(
  state: SwimState,
  count: number,
  purpose: string,
  fits: Fits,
  env: Env,
  except = env.self,
): number[] {
  const { order, statuses, departed, suspicions } = state
  const out = [env.self]
  if (except !== env.self) out.push(except)
  if (suspicions.size > 0 && !fits(SUSPECTED, except)) out.push(...suspicions.keys())
  for (const member of departed) if (!fits(at(statuses, member), member)) out.push(member)
  if (order.length < FEW * out.length) {
    const others = allBut(order, out, env)
    return pickPlaces(others.length, count, env.dice(purpose)).map((place) => others[place] as number)
  }
  // An order as it is without some members, though nobody takes them out.
  const gaps = placesOf(order, out)
  const picked = pickPlaces(order.length - gaps.length, count, env.dice(purpose))
  for (let i = 0; i < picked.length; i++) picked[i] = order.at(placeWith(gaps, picked[i] as number)) as number
  return picked
}

function allBut(order: ProbeOrder, members: readonly number[], { nodes }: Env): number[] {
  const isOut = new Uint8Array(nodes)
  for (const member of members) isOut[member] = 1
  const others: number[] = []
  for (let place = 0; place < order.length; place++) {
    const member = order.at(place) as number
    if (isOut[member] === 0) others.push(member)
  }
  return others
}

/** Where some members stand in an order, from the first place to the last. */
function placesOf(order: ProbeOrder, members: readonly number[]): number[] {
  const places: number[] = []
  for (const member of members) {
    const place = order.indexOf(member)
    if (place >= 0 && !places.includes(place)) places.push(place)
  }
  return places.sort((a, b) => a - b)
}

/** Where a place is found when some places, from the first to the last, are counted too. */
export function placeWith(gaps: readonly number[], place: number): number {
  let found = place
  for (const gap of gaps) if (gap <= found) found++
  return found
}
