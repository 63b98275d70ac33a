import { createRng } from '../../src/sim/core/math/rng.ts'
import { topologyOf } from '../../src/sim/core/network/topology.ts'
import { parametersOf, type SettingsOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import { type Parameter, readParams } from '../../src/sim/core/parameters/parameter.ts'
import type { Env, Message, NodeState, Outgoing, Protocol } from '../../src/sim/core/protocol.ts'

/** An isolated node of any protocol, with a manual clock. A tick is a millisecond. */
export interface IsolatedNode<
  State extends NodeState,
  Parameters extends readonly Parameter[] = readonly Parameter[],
> {
  readonly state: State
  readonly env: Env<SettingsOf<Parameters>>
  /** Sets the clock. The node's next round begins `roundInMs` later. */
  at(clockMs: number, roundInMs?: number): void
  /** Wakes the node. */
  tick(): readonly Outgoing[]
  /** Delivers a message. */
  hear(from: number, kind: number, body: unknown): readonly Outgoing[]
}

export interface IsolatedNodeOptions {
  readonly nodes: number
  readonly self?: number
  readonly clockMs?: number
  readonly seeds?: readonly number[]
  readonly params?: Readonly<Record<string, unknown>>
}

/** Creates a node that has just started. */
export function isolatedNode<State extends NodeState, Parameters extends readonly Parameter[]>(
  protocol: Protocol<State, Parameters>,
  { nodes, self = 0, clockMs = 0, seeds = [], params = {} }: IsolatedNodeOptions,
): IsolatedNode<State, Parameters> {
  const read = readParams(parametersOf(protocol), params)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  const envAt = (tick: number, nextRoundTick: number): Env<SettingsOf<Parameters>> => ({
    self,
    nodeIndex: self,
    advertisedNode: self,
    topology: topologyOf({ nodes, seed: 0, params: read.value }),
    nodes,
    seeds,
    absent: new Set(),
    params: read.value,
    tick,
    clockMs: tick,
    monotonicMs: tick,
    nextRoundTick,
    tickAfterClock: (ms) => ms + 1,
    tickAfterMonotonic: (ms) => ms + 1,
    generation: () => tick,
    rng: (purpose) => createRng(1, self, tick, purpose),
  })
  let env = envAt(clockMs, clockMs)
  const state = protocol.start(env)
  return {
    state,
    get env() {
      return env
    },
    at(nextMs, roundInMs = 1) {
      env = envAt(nextMs, nextMs + roundInMs)
    },
    tick: () => protocol.onTick(state, env),
    hear(from, kind, body) {
      const message: Message = { from, to: self, kind, body, bytes: 0, seq: 0, sentTick: 0, dueTick: 0 }
      return protocol.onMessage(state, message, env)
    },
  }
}
