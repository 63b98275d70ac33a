/**
 * Serf's reconnect, which Consul inherits (hashicorp/serf, serf.go). A member periodically tries to join a
 * failed member, more often the more there are. memberlist reaps its dead and never contacts them again; Serf
 * keeps its own list and gives up after a day.
 */
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../../core/belief.ts'
import { durationTicks, tickIn } from '../../core/clock.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { pickSome } from '../../core/rng.ts'
import { at, put } from './by-member.ts'
import { NO_MESSAGES } from './messages.ts'
import { pushPullRequest } from './push-pull.ts'
import type { SwimSettings } from './settings.ts'
import { NOT_LISTED, type SwimState } from './state.ts'

/** Tries to join a failed member, if the reconnect timer has expired. */
export function reconnect(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  if (env.tick < state.reconnectTick) return NO_MESSAGES
  state.reconnectTick = tickIn(settings.reconnectMs, env)
  reapFailed(state, settings, env)
  const { beliefs, addresses } = state
  const failed: number[] = []
  let alive = 0
  for (let member = 0; member < env.nodes; member++) {
    const belief = at(beliefs, member)
    if (belief === DEAD) failed.push(member)
    else if (belief === LIVE || belief === SUSPECT) alive++
  }
  if (env.rng('reconnect').below(alive) >= failed.length) return []
  return pickSome(failed, 1, env.rng('failed')).map((to) =>
    pushPullRequest(state, to, at(addresses, to), settings, env),
  )
}

/** Removes the members that memberlist has reaped once the reconnect timeout has passed. */
function reapFailed(state: SwimState, { reconnectTimeoutMs }: SwimSettings, env: Env): void {
  const maxTicks = durationTicks(reconnectTimeoutMs, env)
  for (let member = 0; member < env.nodes; member++) {
    const isForgotten = at(state.beliefs, member) === DEAD && at(state.statuses, member) === NOT_LISTED
    if (!isForgotten || env.tick - at(state.changedTicks, member) <= maxTicks) continue
    put(state.beliefs, member, REMOVED)
    put(state.stamps, member, ABSENT)
  }
}
