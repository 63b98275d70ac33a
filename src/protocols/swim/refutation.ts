/** Refutation of suspicions, and the local health score that it feeds. */

import type { Env } from '../../core/protocol.ts'
import { scoreAfter } from './awareness.ts'
import { at, put } from './by-member.ts'
import { after } from './number.ts'
import { enqueue } from './queue.ts'
import { aliveAs, note } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { HEALTH, type SwimState } from './state.ts'
import { weightOf } from './update.ts'

/** Refutes an accusation. Having been accused suggests that the member is slow, so its health score rises. */
export function refute(state: SwimState, accused: number, settings: SwimSettings, env: Env): void {
  if (settings.awareness) changeScore(state, 1, settings, env)
  beginAnew(state, accused, settings, env)
}

/** Moves to an incarnation above both the member's own and `other`, and announces it. */
export function beginAnew(state: SwimState, other: number, settings: SwimSettings, env: Env): void {
  const { self } = env
  const incarnation = after(Math.max(at(state.incarnations, self), other))
  note(state, self, at(state.statuses, self), incarnation, env)
  sayAlive(state, settings, env)
}

/** Queues an alive update about the member itself. */
export function sayAlive(state: SwimState, settings: SwimSettings, { self }: Env): void {
  const update = aliveAs(state, self)
  enqueue(state.queue, self, update, weightOf(update, settings))
}

/** Adjusts the local health score. */
export function changeScore(state: SwimState, delta: number, settings: SwimSettings, { self }: Env): void {
  state.score = scoreAfter(state.score, delta, settings)
  put(state.notes[HEALTH], self, state.score)
}
