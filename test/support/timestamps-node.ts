import { createRng } from '../../src/sim/core/math/rng.ts'
import { LIVE, STALE } from '../../src/sim/core/members/belief.ts'
import { topologyOf } from '../../src/sim/core/network/topology.ts'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import { readParams } from '../../src/sim/core/parameters/parameter.ts'
import type { Env, Message } from '../../src/sim/core/protocol.ts'
import {
  type TimestampsSettings,
  type TimestampsState,
  timestamps,
} from '../../src/sim/protocols/timestamps.ts'

/** An isolated node with a manual clock. A tick is a millisecond. */
export interface Observer {
  env: Env<TimestampsSettings>
  readonly state: TimestampsState
  /** Sets the clock. The node's next round begins at that time. */
  at(clockMs: number): void
}

export interface ObserverOptions {
  readonly nodes: number
  readonly self?: number
  readonly clockMs?: number
  readonly seeds?: readonly number[]
  readonly params?: Readonly<Record<string, unknown>>
  /** Members it knows, by index, and their timestamps. */
  readonly knows?: Readonly<Record<number, number>>
}

/** Creates a newly started timestamps node that already knows the given members. */
export function observer(options: ObserverOptions): Observer {
  const { nodes, self = 0, clockMs = 0, seeds = [], params = {}, knows = {} } = options
  const read = readParams(parametersOf(timestamps), params)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  const envAt = (tick: number): Env<TimestampsSettings> => ({
    self,
    nodeIndex: self,
    advertisedNode: self,
    topology: topologyOf({ nodes, seed: 0, params: {} }),
    nodes,
    seeds,
    absent: new Set(),
    params: read.value,
    tick,
    clockMs: tick,
    monotonicMs: tick,
    nextRoundTick: tick + 1,
    tickAfterClock: (ms) => ms + 1,
    tickAfterMonotonic: (ms) => ms + 1,
    generation: () => tick,
    rng: (purpose) => createRng(1, self, tick, purpose),
  })
  const state = timestamps.start({ ...envAt(clockMs), nextRoundTick: clockMs })
  for (const [member, stampMs] of Object.entries(knows)) {
    state.stamps[Number(member)] = stampMs
    state.beliefs[Number(member)] = clockMs - stampMs > read.value.tFailMs ? STALE : LIVE
    state.deadlineMs = Math.min(state.deadlineMs, stampMs + read.value.tFailMs)
  }
  const one: Observer = {
    env: envAt(clockMs),
    state,
    at(nextMs) {
      one.env = envAt(nextMs)
      state.roundTick = nextMs
    },
  }
  return one
}

/** Builds a message. Only the sender, the kind and the list matter to the receiver. */
export function messageOf(from: number, to: number, kind: number, list: Float64Array): Message {
  return { from, to, kind, body: list, bytes: 0, seq: 0, sentTick: 0, dueTick: 0 }
}
