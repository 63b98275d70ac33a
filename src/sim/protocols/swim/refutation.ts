/** Refutation of suspicions, and the local health score that it feeds. */
import type { Env } from '../../core/protocol.ts'
import { enqueue } from './broadcast-queue.ts'
import { at, put } from './by-member.ts'
import { setStatus, storedAliveUpdate } from './member-list.ts'
import type { SwimSettings } from './settings.ts'
import { HEALTH, type SwimState } from './state.ts'
import { nextUint32, updateBytes } from './update.ts'

/** Refutes an accusation. Having been accused suggests that the member is slow, so its health score rises. */
export function refute(state: SwimState, accused: number, settings: SwimSettings, env: Env): void {
  if (settings.awareness) changeScore(state, 1, settings, env)
  raiseIncarnation(state, accused, settings, env)
}

/** Moves to an incarnation above both the member's own and `other`, and announces it. */
export function raiseIncarnation(state: SwimState, other: number, settings: SwimSettings, env: Env): void {
  const { self } = env
  const incarnation = nextUint32(Math.max(at(state.incarnations, self), other))
  setStatus(state, self, at(state.statuses, self), incarnation, env)
  broadcastAlive(state, settings, env)
}

/** Queues an alive update about the member itself. */
export function broadcastAlive(state: SwimState, settings: SwimSettings, { self }: Env): void {
  const update = storedAliveUpdate(state, self)
  enqueue(state.queue, self, update, updateBytes(update, settings))
}

/** Adjusts the local health score. */
export function changeScore(state: SwimState, delta: number, settings: SwimSettings, { self }: Env): void {
  state.score = scoreAfter(state.score, delta, settings)
  put(state.notes[HEALTH], self, state.score)
}

// Local health awareness (Lifeguard, section IV-A): a member that misses acks suspects its own slowness
// before it suspects others. The score is 0 when healthy, and a probe takes 1 + score times as long.

type Scoring = Pick<SwimSettings, 'dialect' | 'awarenessMax'>

/**
 * Returns the clamped new score. The Lifeguard paper lets it reach the maximum; memberlist stops one short.
 */
export function scoreAfter(score: number, delta: number, { dialect, awarenessMax }: Scoring): number {
  const max = dialect === 'paper' ? awarenessMax : awarenessMax - 1
  return Math.max(0, Math.min(max, score + delta))
}

/** Scales a duration by the health score. */
export function scaleByHealth(ms: number, score: number): number {
  return ms * (score + 1)
}

/** Returns the score change for a failed probe, given the expected and received nacks. */
export function failureDelta(expected: number, received: number, { dialect }: Scoring): number {
  const missed = Math.max(0, expected - received)
  // memberlist trusts the nacks if it expected any: when all arrive, the fault is not local.
  if (dialect !== 'paper') return expected > 0 ? missed : 1
  return 1 + missed
}
