/** Refutation of suspicions, and the local health score that it feeds. */

import type { Env } from '../../core/protocol.ts'
import { scoreAfter } from './awareness.ts'
import { at, put } from './by-member.ts'
import { nextUint32 } from './number.ts'
import { enqueue } from './queue.ts'
import { setStatus, storedAliveUpdate } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { HEALTH, type SwimState } from './state.ts'
import { updateBytes } from './update.ts'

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
