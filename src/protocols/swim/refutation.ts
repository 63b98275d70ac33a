import type { Env } from '../../core/protocol.ts'
import { scoreAfter } from './awareness.ts'
import { at, put } from './by-member.ts'
import { after } from './number.ts'
import { enqueue } from './queue.ts'
import { aliveAs, note } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { HEALTH, type SwimState } from './state.ts'
import { weightOf } from './update.ts'

/**
 * Answers an accusation: the member goes on in an incarnation that beats both its own and the one it was accused in, and
 * says so. Whoever must defend itself may have been slow to answer, so its score grows.
 */
export function refute(state: SwimState, accused: number, settings: SwimSettings, env: Env): void {
  if (settings.awareness) changeScore(state, 1, settings, env)
  beginAnew(state, accused, settings, env)
}

/** Goes on in an incarnation that is newer than both its own and another, and says so. */
export function beginAnew(state: SwimState, other: number, settings: SwimSettings, env: Env): void {
  const { self } = env
  const incarnation = after(Math.max(at(state.incarnations, self), other))
  note(state, self, at(state.statuses, self), incarnation, env)
  sayAlive(state, settings, env)
}

/** Has it passed on that the member itself is alive. */
export function sayAlive(state: SwimState, settings: SwimSettings, { self }: Env): void {
  const update = aliveAs(state, self)
  enqueue(state.queue, self, update, weightOf(update, settings))
}

/** Changes the member's score of its own health. */
export function changeScore(state: SwimState, delta: number, settings: SwimSettings, { self }: Env): void {
  state.score = scoreAfter(state.score, delta, settings)
  put(state.notes[HEALTH], self, state.score)
}
