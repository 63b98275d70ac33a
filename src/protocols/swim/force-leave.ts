/**
 * An operator says that a member has left (hashicorp/serf, serf.go, handleNodeLeaveIntent; serf and consul force-leave).
 * Whoever takes it for failed takes it for one that left, and does not try to reconnect. Whoever takes it for alive
 * remembers that, for the case that it fails. A member that is there hears of it and goes on in a new incarnation, which
 * makes all of it void: nobody can be made to leave who runs and is heard.
 *
 * Serf orders such words by Lamport times of its own, and a member that objects leaves its incarnation as it is. Here the
 * incarnation stands for both.
 */
import { ABSENT, DEAD, REMOVED, UNKNOWN } from '../../core/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { at, put } from './by-member.ts'
import { enqueue } from './queue.ts'
import { beginAnew } from './refutation.ts'
import type { SwimSettings } from './settings.ts'
import type { SwimState } from './state.ts'
import { leftOf, type Update, weightOf } from './update.ts'

/** Carries the operator's command out. */
export function forceLeave(state: SwimState, member: number, settings: SwimSettings, env: Env): void {
  hearLeft(state, leftOf(member, incarnationOf(state, member)), settings, env)
}

/** Hears that a member has left by an operator's word, and has it passed on where that is news. */
export function hearLeft(state: SwimState, update: Update, settings: SwimSettings, env: Env): void {
  const { member, incarnation } = update
  if (incarnation < incarnationOf(state, member)) return
  if (member === env.self) {
    if (!state.isLeaving) beginAnew(state, incarnation, settings, env)
    return
  }
  if (at(state.dismissed, member) === 1 || at(state.beliefs, member) === UNKNOWN) return
  put(state.dismissed, member, 1)
  excuse(state, member)
  // It stands beside what else is passed on about the member, and not in its place.
  enqueue(state.queue, env.nodes + member, update, weightOf(update, settings))
}

/** Whoever was said to have left has not failed. */
export function excuse({ dismissed, beliefs, stamps }: SwimState, member: number): void {
  if (at(dismissed, member) === 0 || at(beliefs, member) !== DEAD) return
  put(beliefs, member, REMOVED)
  put(stamps, member, ABSENT)
}

/** Serf still knows of the incarnation of one that memberlist has forgotten. */
function incarnationOf({ incarnations, stamps }: SwimState, member: number): number {
  return Math.max(at(incarnations, member), at(stamps, member))
}
