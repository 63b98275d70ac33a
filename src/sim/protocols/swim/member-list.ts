/** Operations on a SWIM node's member list: setting a status, removing, and picking at random. */

import { pickIndexes } from '../../core/math/rng.ts'
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../../core/members/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { at, type ProbeOrder, put } from './by-member.ts'
import { nameHolder } from './name-conflicts.ts'
import { ALIVE, NOT_LISTED, STATUS_DEAD, STATUS_LEFT, SUSPECTED, type SwimState } from './state.ts'
import { aliveUpdate, type Update } from './update.ts'

const BELIEFS_OF: Readonly<Record<number, number>> = {
  [NOT_LISTED]: REMOVED,
  [ALIVE]: LIVE,
  [SUSPECTED]: SUSPECT,
  [STATUS_DEAD]: DEAD,
  [STATUS_LEFT]: REMOVED,
}

/** Looking up one member in the order costs about as much as scanning this many. */
const FEW = 32

/** Sets a member's status and incarnation. */
export function setStatus(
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
  // A leaving member shows itself as live while it runs.
  const belief = member === self ? LIVE : (BELIEFS_OF[status] as number)
  put(state.beliefs, member, belief)
  put(state.stamps, member, belief === REMOVED ? ABSENT : incarnation)
}

function isDeparted(status: number): boolean {
  return status === STATUS_DEAD || status === STATUS_LEFT
}

function forget({ departed }: SwimState, member: number): void {
  const index = departed.lastIndexOf(member)
  if (index >= 0) departed.splice(index, 1)
}

/** Returns an alive update built from the member's stored entry. */
export function storedAliveUpdate(state: SwimState, member: number): Update {
  const incarnation = at(state.incarnations, member)
  const address = at(state.addresses, member)
  return aliveUpdate(member, incarnation, address, at(state.metas, member), nameHolder(state, member))
}

/** Removes a member from the list and the probe order. */
export function removeMember(state: SwimState, member: number, env: Env): void {
  setStatus(state, member, NOT_LISTED, 0, env)
  dropFromOrder(state, member)
}

/** Removes a member from memberlist's list while Serf keeps it as failed, with its time of death. */
export function reapKeepingFailed(state: SwimState, member: number, env: Env): void {
  const { changedTicks, stamps, beliefs } = state
  const [diedTick, stamp] = [at(changedTicks, member), at(stamps, member)]
  removeMember(state, member, env)
  put(changedTicks, member, diedTick)
  put(stamps, member, stamp)
  put(beliefs, member, DEAD)
}

/** Removes a member from the probe order. */
export function dropFromOrder(state: SwimState, member: number): void {
  forget(state, member)
  const index = state.order.indexOf(member)
  if (index < 0) return
  state.order.splice(index, 1)
  if (index < state.next) state.next--
}

/** Whether the status is alive or suspect. */
export function isAliveOrSuspect(status: number): boolean {
  return status === ALIVE || status === SUSPECTED
}

/** Selects members by status. */
export type StatusFilter = (status: number, member: number) => boolean

/**
 * Picks up to `count` other members that match `fits`, never `except`. `fits` must accept all alive members,
 * and all suspects or none, so that in a large cluster only the dead and left ones need testing.
 */
export function pickRandomMembers(
  state: SwimState,
  count: number,
  purpose: string,
  fits: StatusFilter,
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
    return pickIndexes(others.length, count, env.rng(purpose)).map((index) => others[index] as number)
  }
  // Index the order as if the excluded members were not in it.
  const gaps = indexesOf(order, out)
  const picked = pickIndexes(order.length - gaps.length, count, env.rng(purpose))
  for (let i = 0; i < picked.length; i++)
    picked[i] = order.at(indexWithGaps(gaps, picked[i] as number)) as number
  return picked
}

function allBut(order: ProbeOrder, members: readonly number[], { nodes }: Env): Uint16Array {
  const isOut = new Uint8Array(nodes)
  for (const member of members) isOut[member] = 1
  const others = order.copy?.() ?? Uint16Array.from(order)
  let count = 0
  for (let index = 0; index < others.length; index++) {
    const member = others[index] as number
    if (isOut[member] === 0) others[count++] = member
  }
  return others.subarray(0, count)
}

/** Returns the members' positions in the order, ascending. */
function indexesOf(order: ProbeOrder, members: readonly number[]): number[] {
  const indexes: number[] = []
  for (const member of members) {
    const index = order.indexOf(member)
    if (index >= 0 && !indexes.includes(index)) indexes.push(index)
  }
  return indexes.sort((a, b) => a - b)
}

/** Maps an index that skips the ascending `gaps` to one that counts them. */
export function indexWithGaps(gaps: readonly number[], index: number): number {
  let found = index
  for (const gap of gaps) if (gap <= found) found++
  return found
}
