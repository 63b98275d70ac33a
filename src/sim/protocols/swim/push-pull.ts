/** Push-pull: two members exchange their full lists, to join and as anti-entropy for what gossip missed. */

import type { Env, Outgoing } from '../../core/protocol.ts'
import { pickSome } from '../../core/rng.ts'
import { applyUpdate } from './apply-update.ts'
import { at } from './by-member.ts'
import { isAliveOrSuspect, pickRandomMembers } from './member-list.ts'
import {
  ANYWHERE,
  byStream,
  listMessageTo,
  NO_MESSAGES,
  PUSH_PULL,
  PUSH_PULL_REPLY,
  type SwimBody,
} from './messages.ts'
import { hasHeardOf } from './name-conflicts.ts'
import { entriesFor, localStateList, type PushPullList } from './push-pull-list.ts'
import type { SwimSettings } from './settings.ts'
import { firstIncarnation } from './start.ts'
import { ALIVE, type SwimState } from './state.ts'
import { accusationUpdate } from './update.ts'

/**
 * Contacts a seed that the member has never heard of, so that groups formed around different seeds merge. In
 * the paper's dialect an isolated member contacts any seed; memberlist never rejoins by itself.
 */
export function joinSeed(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { seeds } = env
  const unknownSeeds: number[] = []
  for (const seed of seeds) if (!hasHeardOf(state, seed, env)) unknownSeeds.push(seed)
  const rejoins = settings.dialect === 'paper' && isAlone(state, env)
  const candidates = unknownSeeds.length > 0 ? unknownSeeds : rejoins ? seeds : unknownSeeds
  const [seed] = candidates.length > 0 ? pickSome(candidates, 1, env.rng('seed')) : candidates
  return seed === undefined ? NO_MESSAGES : [pushPullRequest(state, seed, ANYWHERE, settings, env)]
}

function isAlone({ order, statuses }: SwimState, { self }: Env): boolean {
  for (let index = 0; index < order.length; index++) {
    const member = order.at(index) as number
    if (member !== self && isAliveOrSuspect(at(statuses, member))) return false
  }
  return true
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
    const isHearsay = word !== 'alive' && from !== member
    applyUpdate(
      state,
      isHearsay ? accusationUpdate('suspect', member, incarnation, env.self) : entry,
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
    localStateList(state, firstIncarnation(settings), env),
    settings,
  )
  return settings.dialect === 'paper' ? list : byStream(list)
}
