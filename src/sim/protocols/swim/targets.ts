/**
 * Probe target selection: at random, or round-robin with a reshuffle after each pass (the paper's section
 * 4.3), so that every member is probed within two passes. Suspects remain targets.
 */

import { withChosenPartner } from '../../core/actions/chosen-calls.ts'
import { pickSome } from '../../core/math/rng.ts'
import { DEAD } from '../../core/members/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { durationTicks } from '../../core/time/clock.ts'
import { at, type ProbeOrder, put } from './by-member.ts'
import { isAliveOrSuspect, pickRandomMembers, reapKeepingFailed, removeMember } from './member-list.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, STATUS_DEAD, STATUS_LEFT, SUSPECTED, type SwimState } from './state.ts'

export const NOBODY = -1

/** Returns the next probe target, or NOBODY. */
export function nextTarget(state: SwimState, settings: SwimSettings, env: Env): number {
  if (settings.targets === 'random') {
    const drawn = pickRandomMembers(state, 1, 'target', isAliveOrSuspect, env)
    const isTarget = (member: number): boolean =>
      member !== env.self && isAliveOrSuspect(at(state.statuses, member))
    const [target = NOBODY] = withChosenPartner(drawn, env, isTarget)
    return target
  }
  const { order } = state
  // memberlist allows one check per listed member, and skipping or wrapping around uses one up.
  const max = settings.dialect !== 'paper' ? order.length : 2 * order.length
  for (let checks = 0; checks < max; checks++) {
    if (state.next >= order.length) {
      resetProbeOrder(state, settings, env)
      state.next = 0
      if (settings.dialect !== 'paper') continue
    }
    const member = order.at(state.next++) as number
    if (member !== env.self && isAliveOrSuspect(at(state.statuses, member))) return member
  }
  return NOBODY
}

/** Prepares the next pass: reaps the long dead and reshuffles. */
export function resetProbeOrder(state: SwimState, settings: SwimSettings, env: Env): void {
  reap(state, settings, env)
  shuffle(state.order, env)
}

/** Inserts a new member at a random position of the probe order. */
export function insertTarget(state: SwimState, member: number, { dialect }: SwimSettings, env: Env): void {
  const { order } = state
  if (order.indexOf(member) >= 0) return
  if (dialect !== 'paper') {
    // memberlist swaps it with the member at that position.
    const index = env.rng(`place of ${member}`).below(order.length)
    order.push(order.at(index) as number)
    order.splice(index, 1, member)
    return
  }
  const index = env.rng(`place of ${member}`).below(order.length + 1)
  order.splice(index, 0, member)
  if (index < state.next) state.next++
}

/** Picks helpers for an indirect probe: alive members and, in the paper's dialect, suspects too. */
export function pickHelpers(
  state: SwimState,
  count: number,
  except: number,
  { dialect }: SwimSettings,
  env: Env,
): number[] {
  const fits = (status: number): boolean => status === ALIVE || (dialect === 'paper' && status === SUSPECTED)
  return pickRandomMembers(state, count, 'helpers', fits, env, except)
}

/**
 * Removes members that died or left longer than `gossipToDeadMs` ago. Without `reapLeft`, those that left
 * stay for ever and count towards the cluster size, as they did before memberlist 0.3.1.
 */
function reap(state: SwimState, settings: SwimSettings, env: Env): void {
  const { gossipToDeadMs, dialect, reapLeft, leftTimeoutMs } = settings
  const minTicks = durationTicks(gossipToDeadMs, env)
  const { order, statuses, changedTicks } = state
  const isOld = (member: number): boolean =>
    (at(statuses, member) === STATUS_DEAD ||
      (reapLeft && member !== env.self && at(statuses, member) === STATUS_LEFT)) &&
    env.tick - at(changedTicks, member) > minTicks
  for (const member of [...order].filter(isOld)) {
    const incarnation = at(state.incarnations, member)
    if (dialect === 'serf' && at(state.beliefs, member) === DEAD) reapKeepingFailed(state, member, env)
    else removeMember(state, member, env)
    // Serf goes on gossiping that the member left, and that must outrank what the others last heard.
    if (dialect === 'serf' && leftTimeoutMs > 0) put(state.incarnations, member, incarnation)
  }
}

function shuffle(order: ProbeOrder, env: Env): void {
  order.splice(0, order.length, ...pickSome([...order], order.length, env.rng('order')))
}
