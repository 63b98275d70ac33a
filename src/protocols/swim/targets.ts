/**
 * Whom a member probes: one at random, or one after the other in an order that is shuffled anew after each traversal
 * (the paper's section 4.3), so that nobody waits for more than two traversals. The suspected stay among them.
 */
import { DEAD } from '../../core/belief.ts'
import { pickSome } from '../../core/dice.ts'
import type { Env } from '../../core/protocol.ts'
import { ticksOf } from '../../core/timer.ts'
import { at, type ProbeOrder } from './by-member.ts'
import { isThere, pickOthers, retire, strike } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, BURIED, SUSPECTED, type SwimState } from './state.ts'

export const NOBODY = -1

/** The next to be probed, or nobody. */
export function nextTarget(state: SwimState, settings: SwimSettings, env: Env): number {
  if (settings.targets === 'random') {
    const [target = NOBODY] = pickOthers(state, 1, 'target', isThere, env)
    return target
  }
  const { order } = state
  // memberlist looks once for each in the list, and whom it skips and the turn of the list are looks too.
  const most = settings.dialect !== 'paper' ? order.length : 2 * order.length
  for (let looks = 0; looks < most; looks++) {
    if (state.next >= order.length) {
      renewOrder(state, settings, env)
      state.next = 0
      if (settings.dialect !== 'paper') continue
    }
    const member = order.at(state.next++) as number
    if (member !== env.self && isThere(at(state.statuses, member))) return member
  }
  return NOBODY
}

/** Makes the list ready for its next turn: without the long dead, and in another order. */
export function renewOrder(state: SwimState, settings: SwimSettings, env: Env): void {
  reap(state, settings, env)
  shuffle(state.order, env)
}

/** Puts a new member at a random place of the order. */
export function insertTarget(state: SwimState, member: number, { dialect }: SwimSettings, env: Env): void {
  const { order } = state
  if (order.indexOf(member) >= 0) return
  if (dialect !== 'paper') {
    // It changes places with whoever is there.
    const place = env.dice(`place of ${member}`).below(order.length)
    order.push(order.at(place) as number)
    order.splice(place, 1, member)
    return
  }
  const place = env.dice(`place of ${member}`).below(order.length + 1)
  order.splice(place, 0, member)
  if (place < state.next) state.next++
}

/** Some others that are believed alive; the paper asks the suspected for help too. */
export function pickHelpers(
  state: SwimState,
  count: number,
  except: number,
  { dialect }: SwimSettings,
  env: Env,
): number[] {
  const fits = (status: number): boolean => status === ALIVE || (dialect === 'paper' && status === SUSPECTED)
  return pickOthers(state, count, 'helpers', fits, env, except)
}

/**
 * Forgets those that have been dead for as long as gossip goes to the dead. Who has left stays in memberlist's list for ever,
 * and counts wherever the size of the cluster does: that was mended after 0.2.2.
 */
function reap(state: SwimState, { gossipToDeadMs, dialect }: SwimSettings, env: Env): void {
  const leastTicks = ticksOf(gossipToDeadMs, env)
  const { order, statuses, changedTicks } = state
  const isOld = (member: number): boolean =>
    at(statuses, member) === BURIED && env.tick - at(changedTicks, member) > leastTicks
  for (const member of [...order].filter(isOld))
    if (dialect === 'serf' && at(state.beliefs, member) === DEAD) retire(state, member, env)
    else strike(state, member, env)
}

function shuffle(order: ProbeOrder, env: Env): void {
  order.splice(0, order.length, ...pickSome([...order], order.length, env.dice('order')))
}
