import type { Env } from '../../core/protocol.ts'
import { at, put } from './by-member.ts'
import { placeOf, settle } from './namesakes.ts'
import { after } from './number.ts'
import { sayAlive } from './refutation.ts'
import { note } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, SUSPECTED, type SwimState } from './state.ts'

/**
 * Restores the previous process's members and addresses and moves to a newer incarnation. Nothing in flight
 * survives, so suspects become alive again: their timers are lost.
 */
export function recall(state: SwimState, memory: SwimState, settings: SwimSettings, env: Env): void {
  const { self } = env
  for (const member of memory.order) {
    if (member === self) continue
    const status = at(memory.statuses, member)
    state.order.push(member)
    settle(state, member, placeOf(memory, member), env)
    put(state.addresses, member, at(memory.addresses, member))
    put(state.metas, member, at(memory.metas, member))
    note(state, member, status === SUSPECTED ? ALIVE : status, at(memory.incarnations, member), env)
  }
  note(state, self, ALIVE, after(at(memory.incarnations, self)), env)
  sayAlive(state, settings, env)
}
