import { createRng } from '../../src/sim/core/math/rng.ts'
import { topologyOf } from '../../src/sim/core/network/topology.ts'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import { readParams } from '../../src/sim/core/parameters/parameter.ts'
import type { Env, Outgoing, Transport } from '../../src/sim/core/protocol.ts'
import { NEVER } from '../../src/sim/core/time/clock.ts'
import { suspicionBounds } from '../../src/sim/protocols/swim/limits.ts'
import { setStatus } from '../../src/sim/protocols/swim/member-list.ts'
import type { SwimSettings } from '../../src/sim/protocols/swim/settings.ts'
import { ALIVE, type PlainState, SUSPECTED } from '../../src/sim/protocols/swim/state.ts'
import { createSuspicion } from '../../src/sim/protocols/swim/suspicion.ts'
import { swim } from '../../src/sim/protocols/swim.ts'

/** An isolated SWIM member with a manual clock. A tick is a millisecond. */
export interface Member {
  readonly state: PlainState
  readonly settings: SwimSettings
  readonly env: Env<SwimSettings>
  /** Advances to a tick and returns the messages sent. */
  advance(tick: number): Outgoing[]
  /** Begins a protocol period now. */
  beginPeriod(): Outgoing[]
  /** Delivers a message and runs whatever is due in the same tick. */
  hear(from: number, kind: number, body: unknown, transport?: Transport): Outgoing[]
}

export interface MemberOptions {
  readonly nodes: number
  readonly self?: number
  readonly tick?: number
  /** Not validated, so they may exceed a scenario's bounds. */
  readonly params?: Partial<SwimSettings>
}

/** Creates a newly started member with an empty queue. Gossip and push-pull are off by default. */
export function memberOf({ nodes, self = 0, tick = 0, params = {} }: MemberOptions): Member {
  const { dialect = 'paper' } = params
  const read = readParams(parametersOf(swim), { dialect })
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  const quiet = { gossipIntervalMs: 0, pushPullMs: 0 }
  const given = { ...read.value, ...quiet, ...params }
  const all = {
    ...given,
    probeTimeoutMs: params.probeTimeoutMs ?? Math.floor(given.roundMs / 2),
    ticksPerRound: given.roundMs,
  }
  const envAt = (now: number): Env<SwimSettings> => ({
    self,
    nodeIndex: self,
    advertisedNode: self,
    topology: topologyOf({ nodes, seed: 0, params: {} }),
    nodes,
    seeds: [],
    absent: new Set(),
    params: all,
    tick: now,
    clockMs: now,
    monotonicMs: now,
    nextRoundTick: NEVER,
    tickAfterClock: (ms) => ms + 1,
    tickAfterMonotonic: (ms) => ms + 1,
    generation: () => now,
    rng: (purpose) => createRng(1, self, now, purpose),
  })
  let env = envAt(tick)
  const state = swim.start(env)
  for (const column of [state.queue.updates, state.queue.subjects, state.queue.sortKeys]) column.length = 0
  const settle = (): readonly Outgoing[] => (state.wakeTick <= env.tick ? swim.onTick(state, env) : [])
  return {
    state,
    settings: all,
    get env() {
      return env
    },
    advance(until) {
      const outgoing: Outgoing[] = []
      while (state.wakeTick <= until) {
        env = envAt(Math.max(env.tick, state.wakeTick))
        outgoing.push(...swim.onTick(state, env))
      }
      env = envAt(until)
      return outgoing
    },
    beginPeriod() {
      state.roundTick = env.tick
      return [...swim.onTick(state, env)]
    },
    hear(from, kind, body, transport = 'datagram') {
      const flight = { from, to: self, bytes: 0, seq: 0, sentTick: 0, dueTick: env.tick }
      const message = { ...flight, kind, body, transport }
      return [...swim.onMessage(state, message, env), ...settle()]
    },
  }
}

/** Adds nodes to a member's list in a given state, without queuing updates. */
export function knows(member: Member, other: number, incarnation: number, status = ALIVE): void {
  const { state, settings, env } = member
  if (!state.order.includes(other)) state.order.push(other)
  setStatus(state, other, status, incarnation, env)
  if (status !== SUSPECTED) return
  const bounds = suspicionBounds(state.order.length, settings)
  state.suspicions.set(other, createSuspicion(other, env.self, bounds, env))
}
