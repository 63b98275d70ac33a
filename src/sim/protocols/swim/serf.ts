/** Serf's additions to memberlist: force-leave and name conflict resolution. */

import { log10 } from '../../core/math/math.ts'
import { ABSENT, DEAD, REMOVED, UNKNOWN } from '../../core/members/belief.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { tickIn } from '../../core/time/clock.ts'
import { enqueue } from './broadcast-queue.ts'
import { at, put } from './by-member.ts'
import { isAliveOrSuspect } from './member-list.ts'
import { messageTo, VOTE } from './messages.ts'
import { nameHolder } from './name-conflicts.ts'
import { raiseIncarnation } from './refutation.ts'
import type { SwimSettings } from './settings.ts'
import { NOT_LISTED, type SwimState } from './state.ts'
import { conflictQuery, leaveIntentUpdate, type Update, updateBytes } from './update.ts'

// Force-leave (hashicorp/serf, serf.go, handleNodeLeaveIntent): an operator declares that a member has left.
// A node that has it as failed marks it left and stops reconnecting; one that has it as alive remembers the
// intent in case it fails. A running member refutes with a new incarnation, so a reachable member cannot be
// forced out.
//
// Serf orders intents by its own Lamport clock and refutes without changing the incarnation. Here the
// incarnation serves for both.

/** Runs the operator's force-leave command. */
export function forceLeave(state: SwimState, member: number, settings: SwimSettings, env: Env): void {
  applyLeaveIntent(state, leaveIntentUpdate(member, incarnationOf(state, member)), settings, env)
}

/** Applies a leave intent, and rebroadcasts it if it is new. */
export function applyLeaveIntent(state: SwimState, update: Update, settings: SwimSettings, env: Env): void {
  const { member, incarnation } = update
  if (incarnation < incarnationOf(state, member)) return
  if (member === env.self) {
    if (!state.isLeaving) raiseIncarnation(state, incarnation, settings, env)
    return
  }
  if (at(state.leaveIntents, member) === 1 || at(state.beliefs, member) === UNKNOWN) return
  put(state.leaveIntents, member, 1)
  markLeftIfIntended(state, member)
  // The time for which it is gossiped as left starts now, not at its death.
  if (at(state.statuses, member) === NOT_LISTED) put(state.changedTicks, member, env.tick)
  // Queued under its own key, so that it does not replace other updates about the member.
  enqueue(state.queue, env.nodes + member, update, updateBytes(update, settings))
}

/** Turns a failed member into a left one if there is a leave intent for it. */
export function markLeftIfIntended({ leaveIntents, beliefs, stamps }: SwimState, member: number): void {
  if (at(leaveIntents, member) === 0 || at(beliefs, member) !== DEAD) return
  put(beliefs, member, REMOVED)
  put(stamps, member, ABSENT)
}

/** Serf still knows the incarnation of a member that memberlist has reaped. */
function incarnationOf({ incarnations, stamps }: SwimState, member: number): number {
  return Math.max(at(incarnations, member), at(stamps, member))
}

// Name conflict resolution (hashicorp/serf, serf.go, resolveNodeConflict). A process that learns of a
// conflict queries all members for the holder of its name, and shuts down unless a majority of the responses
// name it. That also ends a process that returns at a new address before its failure was detected. Consul
// disables this.

/** The query timeout in gossip intervals, per decimal digit of the cluster size. */
const INTERVALS = 16
const NOBODY = -1

/** Starts a name-conflict query for the member's own name. */
export function startConflictQuery(state: SwimState, settings: SwimSettings, env: Env): void {
  if (settings.dialect !== 'serf' || !settings.conflictVote || state.vote !== null) return
  const members = [...state.order].filter((member) => isAliveOrSuspect(at(state.statuses, member))).length
  const endTick = tickIn(INTERVALS * settings.gossipIntervalMs * Math.ceil(log10(members + 1)), env)
  state.vote = { queryTick: env.tick, endTick, responses: 0, agreeing: 0 }
  broadcastQuery(
    state,
    conflictQuery(env.self, env.tick, env.nodeIndex, at(state.addresses, env.self)),
    settings,
    env,
  )
}

/** Rebroadcasts a new query, and answers it unless it is about the member's own name. */
export function answerConflictQuery(
  state: SwimState,
  query: Update,
  settings: SwimSettings,
  env: Env,
): Outgoing[] {
  const { member, incarnation: queryTick, place, address } = query
  if (place === env.nodeIndex || queryTick <= (state.seenQueries[place] ?? NOBODY)) return []
  state.seenQueries[place] = queryTick
  broadcastQuery(state, query, settings, env)
  if (member === env.self) return []
  const isMeant = at(state.beliefs, member) !== UNKNOWN && at(state.addresses, member) === address
  const target = isMeant ? nameHolder(state, member) : NOBODY
  return [messageTo(state, place, VOTE, { ping: queryTick, target }, [], settings)]
}

/** Counts a response that names a node as the holder. */
export function countVote({ vote }: SwimState, queryTick: number, place: number, env: Env): void {
  if (vote === null || vote.queryTick !== queryTick) return
  vote.responses++
  if (place === env.nodeIndex) vote.agreeing++
}

/** Ends the query at its timeout, and shuts the process down if it lost. */
export function closeVote(state: SwimState, env: Env): void {
  const { vote } = state
  if (vote === null || env.tick < vote.endTick) return
  state.vote = null
  const majority = Math.floor(vote.responses / 2) + 1
  if (vote.agreeing < majority) state.quitTick = env.tick + env.params.latencyMinTicks
}

function broadcastQuery(state: SwimState, query: Update, settings: SwimSettings, env: Env): void {
  // Queued under one key per asking node, so that it replaces no other update.
  enqueue(state.queue, 2 * env.nodes + query.place, query, updateBytes(query, settings))
}
