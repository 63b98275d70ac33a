/** Starts a SWIM process: alone, in a converged cluster, or from a previous process's memory. */

import { ABSENT, LIVE, UNKNOWN } from '../../core/members/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { tickIn } from '../../core/time/clock.ts'
import { at, fill, type ProbeOrder, put } from './by-member.ts'
import { pushPullScale } from './limits.ts'
import { setStatus } from './member-list.ts'
import { nameHolder, setNameHolder } from './name-conflicts.ts'
import { broadcastAlive } from './refutation.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, foreignAddress, memberCount, NOT_LISTED, SUSPECTED, type SwimState } from './state.ts'
import { nextUint32 } from './update.ts'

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
  if (settings.dialect === 'memberlist' && settings.rejoinMs > 0)
    state.reconnectTick = tickIn(settings.rejoinMs, env)
  return state
}

/**
 * Lists all initial members as alive, as in a converged cluster with no pending updates. Otherwise thousands
 * of joins would fill the gossip for hundreds of periods.
 */
export function startConverged(state: SwimState, incarnation: number, env: Env): void {
  const { statuses, incarnations, changedTicks, beliefs, stamps } = state
  fill(statuses, ALIVE)
  fill(beliefs, LIVE)
  fill(changedTicks, env.tick)
  fill(incarnations, incarnation)
  fill(stamps, incarnation)
  for (const member of env.absent) {
    put(statuses, member, NOT_LISTED)
    put(beliefs, member, UNKNOWN)
    put(changedTicks, member, ABSENT)
    put(incarnations, member, 0)
    put(stamps, member, ABSENT)
  }
  fillProbeOrder(state.order, env)
}

/**
 * Fills the probe order with a random start and stride. For the member waiting to be probed this is as good
 * as a shuffle, and it takes no time.
 */
function fillProbeOrder(order: ProbeOrder, { nodes, absent, rng }: Env): void {
  const random = rng('order')
  const first = random.below(nodes)
  let stride: number
  do stride = 1 + random.below(nodes)
  while (gcd(stride, nodes) > 1)
  if (order.setStrided && absent.size === 0) order.setStrided(first, stride)
  else
    for (let index = 0; index < nodes; index++) {
      const member = (first + index * stride) % nodes
      if (!absent.has(member)) order.push(member)
    }
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b)
}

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
