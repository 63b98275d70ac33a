/** Serf's force-leave. */

import { ABSENT, DEAD, REMOVED, UNKNOWN } from '../../core/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { at, put } from './by-member.ts'
import { enqueue } from './queue.ts'
import { raiseIncarnation } from './refutation.ts'
import type { SwimSettings } from './settings.ts'
import type { SwimState } from './state.ts'
import { leaveIntentUpdate, type Update, updateBytes } from './update.ts'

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
