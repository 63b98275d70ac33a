/** How a process comes up: alone, or as one of a cluster that has come together before the run begins. */
import type { Env } from '../../core/protocol.ts'
import { tickIn } from '../../core/timer.ts'
import { acquaint } from './acquaint.ts'
import { put } from './by-member.ts'
import { pushPullScale } from './limits.ts'
import { settle } from './namesakes.ts'
import { sayAlive } from './refutation.ts'
import { note } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, foreignAddress, type SwimState, sizeOf } from './state.ts'

/** Ports to choose from. */
const ADDRESSES = 65_535

/** The incarnation in which a process begins. */
export function firstIncarnation({ dialect }: SwimSettings): number {
  return dialect === 'paper' ? 0 : 1
}

/** Lets a process come up that knows nobody yet. */
export function begin<State extends SwimState>(state: State, env: Env<SwimSettings>): State {
  const settings = env.params
  const incarnation = firstIncarnation(settings)
  // Whoever comes up as somebody else is none of those that know each other.
  const isItself = env.self === env.place && env.postedAt === env.place
  if (settings.acquainted && env.tick === 0 && isItself && !env.absent.has(env.place))
    acquaint(state, incarnation, env)
  else {
    state.order.push(env.self)
    settle(state, env.self, env.place, env)
    if (env.postedAt !== env.place) put(state.addresses, env.self, foreignAddress(env.postedAt))
    else if (settings.freshAddress) put(state.addresses, env.self, 1 + env.dice('address').below(ADDRESSES))
    note(state, env.self, ALIVE, incarnation, env)
    sayAlive(state, settings, env)
  }
  // Members that come up together do not exchange their lists all at once; memberlist's random delay does not grow with them.
  const { pushPullMs } = settings
  if (pushPullMs > 0) {
    const delayMs = env.dice('first push-pull').below(pushPullMs)
    state.pushPullTick = tickIn(pushPullMs * pushPullScale(sizeOf(state)) + delayMs, env)
  }
  if (settings.dialect === 'serf' && settings.reconnectMs > 0)
    state.reconnectTick = tickIn(settings.reconnectMs, env)
  return state
}
