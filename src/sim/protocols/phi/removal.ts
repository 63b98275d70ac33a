/**
 * How failed members are removed.
 *
 * chitchat (failure_detector.rs) keeps a dead member for a grace period and stops gossiping it halfway
 * through, so all have stopped before the first forgets it. A node that was paused for longer still gossips
 * it, which puts it back in every list, dead, for another grace period. Some clusters never got rid of their
 * dead that way. Since 2025 chitchat remembers removed members for a while; that is not modelled.
 *
 * Cassandra keeps a dead member until an operator removes it (nodetool removenode; Gossiper.java). The
 * tombstone overrides every counter of the removed process and is sent to any node that still gossips it.
 * During a quarantine even a new process is ignored, since its message may predate the removal. Afterwards a
 * process that started after the removal is admitted.
 */
import { ABSENT, REMOVED, STALE } from '../../core/belief.ts'
import { emptyArrivals } from './arrivals.ts'
import type { PhiEnv, PhiState } from './state.ts'

/** Marks the member failed, keeping the earlier time if it already was. */
export function convict({ beliefs, goneMs }: PhiState, member: number, { monotonicMs }: PhiEnv): void {
  if (beliefs[member] !== STALE) goneMs[member] = monotonicMs
  beliefs[member] = STALE
}

/** Whether the member is still included in gossip. */
export function isShared(state: PhiState, member: number, env: PhiEnv): boolean {
  return env.params.form !== 'chitchat' || goneFor(state, member, env) <= env.params.graceMs / 2
}

/** chitchat: forgets a dead member once its grace period is over. */
export function forgetAfterGrace(state: PhiState, member: number, env: PhiEnv): void {
  if (env.params.form === 'chitchat' && goneFor(state, member, env) >= env.params.graceMs)
    forget(state, member)
}

/**
 * Sets a tombstone for the member's counters up to `upTo`, and removes it unless a newer process is known.
 */
export function applyTombstone(state: PhiState, member: number, upTo: number, { monotonicMs }: PhiEnv): void {
  if (upTo <= (state.removals[member] as number)) return
  state.removals[member] = upTo
  if ((state.stamps[member] as number) > upTo) return
  state.removedMs[member] = monotonicMs
  forget(state, member)
}

/** Whether an operator removed the member and no new process has been seen since. */
export function isRemoved({ removals, stamps }: PhiState, member: number): boolean {
  return removals[member] !== ABSENT && stamps[member] === ABSENT
}

/** Whether the counter is covered by the member's tombstone. */
export function isTombstoned({ removals }: PhiState, member: number, count: number): boolean {
  return count !== ABSENT && count <= (removals[member] as number)
}

/** Whether all gossip about the member is currently ignored. */
export function isQuarantined({ removedMs }: PhiState, member: number, env: PhiEnv): boolean {
  return env.monotonicMs - (removedMs[member] as number) <= env.params.quarantineMs
}

function goneFor({ beliefs, goneMs }: PhiState, member: number, { monotonicMs }: PhiEnv): number {
  return beliefs[member] === STALE ? monotonicMs - (goneMs[member] as number) : 0
}

function forget({ stamps, beliefs, arrivals, goneMs }: PhiState, member: number): void {
  stamps[member] = ABSENT
  beliefs[member] = REMOVED
  arrivals[member] = emptyArrivals()
  goneMs[member] = ABSENT
}
