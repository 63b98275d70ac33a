import type { Env } from '../../core/protocol.ts'
import { at, put } from './by-member.ts'
import { nameHolder, setNameHolder } from './namesakes.ts'
import { nextUint32 } from './number.ts'
import { broadcastAlive } from './refutation.ts'
import { setStatus } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, SUSPECTED, type SwimState } from './state.ts'

/**
 * Restores the previous process's members and addresses and moves to a newer incarnation. Nothing in flight
 * survives, so suspects become alive again: their timers are lost.
 */
export function restoreMembers(state: SwimState, memory: SwimState, settings: SwimSettings, env: Env): void {
  const { self } = env
  for (const member of memory.order) {
    if (member === self) continue
    const status = at(memory.statuses, member)
    state.order.push(member)
    setNameHolder(state, member, nameHolder(memory, member), env)
    put(state.addresses, member, at(memory.addresses, member))
    put(state.metas, member, at(memory.metas, member))
    setStatus(state, member, status === SUSPECTED ? ALIVE : status, at(memory.incarnations, member), env)
  }
  setStatus(state, self, ALIVE, nextUint32(at(memory.incarnations, self)), env)
  broadcastAlive(state, settings, env)
}
