/**
 * What Serf adds to memberlist, and Consul has by it (hashicorp/serf, serf.go, reconnect): every now and then a member tries
 * to join one of those that have failed, the likelier the more of them there are. memberlist forgets its dead and never
 * calls them again; Serf keeps a list of its own, and gives up after a day.
 */
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../../core/belief.ts'
import { pickSome } from '../../core/dice.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { tickIn, ticksOf } from '../../core/timer.ts'
import { at, put } from './by-member.ts'
import { callAt } from './exchange.ts'
import type { SwimSettings } from './settings.ts'
import { NOT_LISTED, type SwimState } from './state.ts'
import { NOTHING } from './wire.ts'

/** Tries to join somebody who has failed, when it is time to. */
export function reconnect(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  if (env.tick < state.reconnectTick) return NOTHING
  state.reconnectTick = tickIn(settings.reconnectMs, env)
  giveUp(state, settings, env)
  const { beliefs, addresses } = state
  const failed: number[] = []
  let alive = 0
  for (let member = 0; member < env.nodes; member++) {
    const belief = at(beliefs, member)
    if (belief === DEAD) failed.push(member)
    else if (belief === LIVE || belief === SUSPECT) alive++
  }
  if (env.dice('reconnect').below(alive) >= failed.length) return []
  return pickSome(failed, 1, env.dice('failed')).map((to) =>
    callAt(state, to, at(addresses, to), settings, env),
  )
}

/** Forgets those that memberlist has forgotten already, when they have been gone for too long. */
function giveUp(state: SwimState, { reconnectTimeoutMs }: SwimSettings, env: Env): void {
  const mostTicks = ticksOf(reconnectTimeoutMs, env)
  for (let member = 0; member < env.nodes; member++) {
    const isForgotten = at(state.beliefs, member) === DEAD && at(state.statuses, member) === NOT_LISTED
    if (!isForgotten || env.tick - at(state.changedTicks, member) <= mostTicks) continue
    put(state.beliefs, member, REMOVED)
    put(state.stamps, member, ABSENT)
  }
}
