/** Starts a SWIM process: alone, in a converged cluster, or from a previous process's memory. */
import type { Env } from '../../core/protocol.ts'
import { tickIn } from '../../core/timer.ts'
import { startConverged } from './acquaint.ts'
import { put } from './by-member.ts'
import { pushPullScale } from './limits.ts'
import { setNameHolder } from './namesakes.ts'
import { broadcastAlive } from './refutation.ts'
import { setStatus } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, foreignAddress, memberCount, type SwimState } from './state.ts'

/** The number of ports to choose from. */
const ADDRESSES = 65_535

/** Returns the incarnation at which a process starts. */
export function firstIncarnation({ dialect }: SwimSettings): number {
  return dialect === 'paper' ? 0 : 1
}

/** Initialises an empty state. */
export function startMember<State extends SwimState>(state: State, env: Env<SwimSettings>): State {
  const settings = env.params
  const incarnation = firstIncarnation(settings)
  // A process with another's name or address is not part of the converged cluster.
  const isItself = env.self === env.nodeIndex && env.advertisedNode === env.nodeIndex
  if (settings.acquainted && env.tick === 0 && isItself && !env.absent.has(env.nodeIndex))
    startConverged(state, incarnation, env)
  else {
    state.order.push(env.self)
    setNameHolder(state, env.self, env.nodeIndex, env)
    if (env.advertisedNode !== env.nodeIndex)
      put(state.addresses, env.self, foreignAddress(env.advertisedNode))
    else if (settings.freshAddress) put(state.addresses, env.self, 1 + env.rng('address').below(ADDRESSES))
    setStatus(state, env.self, ALIVE, incarnation, env)
    broadcastAlive(state, settings, env)
  }
  // Stagger the first push-pull. memberlist's random delay does not scale with the cluster.
  const { pushPullMs } = settings
  if (pushPullMs > 0) {
    const delayMs = env.rng('first push-pull').below(pushPullMs)
    state.pushPullTick = tickIn(pushPullMs * pushPullScale(memberCount(state)) + delayMs, env)
  }
  if (settings.dialect === 'serf' && settings.reconnectMs > 0)
    state.reconnectTick = tickIn(settings.reconnectMs, env)
  return state
}
