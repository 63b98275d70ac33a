/** Push-pull: two members exchange their full lists, to join, to reconnect and as anti-entropy. */

import { pickSome } from '../../core/math/rng.ts'
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../../core/members/belief.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { durationTicks, tickIn } from '../../core/time/clock.ts'
import { applyUpdate } from './apply-update.ts'
import { dequeue } from './broadcast-queue.ts'
import { at, put } from './by-member.ts'
import { isAliveOrSuspect, pickRandomMembers, removeMember } from './member-list.ts'
import {
  ANYWHERE,
  byStream,
  listMessageTo,
  NO_MESSAGES,
  PUSH_PULL,
  PUSH_PULL_REPLY,
  type SwimBody,
} from './messages.ts'
import { hasSeen } from './name-conflicts.ts'
import { entriesFor, localStateList, type PushPullList } from './push-pull-list.ts'
import type { SwimSettings } from './settings.ts'
import { firstIncarnation } from './start.ts'
import { ALIVE, NOT_LISTED, type SwimState } from './state.ts'
import { accusationUpdate } from './update.ts'

/**
 * Contacts a seed that the member has never listed, so that groups formed around different seeds merge. In
 * the paper's dialect a forgotten seed counts too; memberlist never rejoins by itself.
 */
export function joinSeed(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const isPaper = settings.dialect === 'paper'
  const unknownSeeds: number[] = []
  for (const seed of env.seeds) {
    const isUnknown = isPaper ? at(state.statuses, seed) === NOT_LISTED : !hasSeen(state, seed, env)
    if (isUnknown) unknownSeeds.push(seed)
  }
  const [seed] = unknownSeeds.length > 0 ? pickSome(unknownSeeds, 1, env.rng('seed')) : unknownSeeds
  return seed === undefined ? NO_MESSAGES : [pushPullRequest(state, seed, ANYWHERE, settings, env)]
}

function isAlone({ order, statuses }: SwimState, { self }: Env): boolean {
  for (let index = 0; index < order.length; index++) {
    const member = order.at(index) as number
    if (member !== self && isAliveOrSuspect(at(statuses, member))) return false
  }
  return true
}

/**
 * In the paper's dialect, a node that has deleted all others forgets them and its confirms. It was probably cut off
 * itself, so the others have no reason to take the newer incarnations that would readmit them.
 */
export function forgetDeletedIfAlone(state: SwimState, { dialect }: SwimSettings, env: Env): void {
  if (dialect !== 'paper' || !isAlone(state, env)) return
  for (let member = 0; member < env.nodes; member++) {
    if (member === env.self || at(state.statuses, member) === NOT_LISTED) continue
    removeMember(state, member, env)
    put(state.readmissions, member, 0)
    dequeue(state.queue, member)
  }
}

/** Starts a push-pull with a random live member. */
export function pushPull(state: SwimState, settings: SwimSettings, env: Env): Outgoing[] {
  return pickRandomMembers(state, 1, 'push-pull', (status) => status === ALIVE, env).map((to) =>
    pushPullRequest(state, to, at(state.addresses, to), settings, env),
  )
}

/** Replies with the local list as it was before merging the remote one. */
export function pushPullReply(state: SwimState, to: number, settings: SwimSettings, env: Env): Outgoing {
  return listFor(state, to, PUSH_PULL_REPLY, {}, settings, env)
}

/**
 * Merges a remote list. A member that it lists as dead is only suspected, so that it can refute; a leave is
 * accepted.
 */
export function mergeRemoteState(
  state: SwimState,
  list: PushPullList,
  settings: SwimSettings,
  env: Env,
): void {
  for (const entry of entriesFor(list, state)) {
    const { word, member, incarnation, from } = entry
    const isAccusation = word !== 'alive' && from !== member
    applyUpdate(
      state,
      isAccusation ? accusationUpdate('suspect', member, incarnation, env.self) : entry,
      settings,
      env,
    )
  }
}

/** Sends the local list to an address and requests the remote one. */
export function pushPullRequest(
  state: SwimState,
  to: number,
  address: number,
  settings: SwimSettings,
  env: Env,
): Outgoing {
  return listFor(state, to, PUSH_PULL, { address }, settings, env)
}

/** Full lists do not fit a datagram, so memberlist sends them over streams. */
function listFor(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  settings: SwimSettings,
  env: Env,
): Outgoing {
  const list = listMessageTo(
    state,
    to,
    kind,
    fields,
    localStateList(state, firstIncarnation(settings), env, leftTicks(settings, env)),
    settings,
  )
  return settings.dialect === 'paper' ? list : byStream(list)
}

function leftTicks({ dialect, leftTimeoutMs }: SwimSettings, env: Env): number {
  return dialect === 'serf' && leftTimeoutMs > 0 ? durationTicks(leftTimeoutMs, env) : 0
}

// Serf's reconnect, which Consul inherits (hashicorp/serf, serf.go). A member periodically tries to join a
// failed member, more often the more there are. memberlist reaps its dead and never contacts them again; Serf
// keeps its own list and gives up after a day. Alertmanager (cluster.go) tries all its failed peers each time.
// dskit keeps no such list, but can be told to join its seeds again and again.

/** Tries to join failed members, or the seeds, if the reconnect timer has expired. */
export function reconnect(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  if (env.tick < state.reconnectTick) return NO_MESSAGES
  if (settings.dialect === 'memberlist') {
    state.reconnectTick = tickIn(settings.rejoinMs, env)
    return env.seeds.map((seed) => pushPullRequest(state, seed, ANYWHERE, settings, env))
  }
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
  const join = (to: number): Outgoing => pushPullRequest(state, to, at(addresses, to), settings, env)
  if (settings.reconnectAll) return failed.map(join)
  if (env.rng('reconnect').below(alive) >= failed.length) return []
  return pickSome(failed, 1, env.rng('failed')).map(join)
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
