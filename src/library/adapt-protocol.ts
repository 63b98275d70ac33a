/** Adapts a public protocol definition to the engine's interface, which is larger and free to change. */

import { createRng, type Rng } from '../sim/core/math/rng.ts'
import {
  ABSENT,
  BELIEFS,
  DEAD,
  LIVE,
  type Members,
  REMOVED,
  STALE,
  SUSPECT,
} from '../sim/core/members/belief.ts'
import { MEMBER_LIST } from '../sim/core/members/holding.ts'
import { CLUSTER_PARAMETERS } from '../sim/core/parameters/cluster-parameters.ts'
import { number, type Parameter, readInteger } from '../sim/core/parameters/parameter.ts'
import type { Env, NodeState, Outgoing, Protocol } from '../sim/core/protocol.ts'
import { ok } from '../sim/core/result.ts'
import { orThrow } from './input.ts'
import type { NodeContext, OutgoingMessage, ProtocolDefinition } from './protocol-definition.ts'

export type AnyDefinition = ProtocolDefinition<unknown, unknown, string>

interface AdaptedState extends NodeState {
  readonly user: unknown
  roundTick: number
}

export function adaptProtocol(definition: AnyDefinition): Protocol<AdaptedState> {
  const scheduleRound = (state: AdaptedState, { nextRoundTick }: Env): AdaptedState =>
    Object.assign(state, { roundTick: nextRoundTick, wakeTick: nextRoundTick, sendTick: nextRoundTick })
  return {
    name: definition.name,
    parameters: Object.entries(definition.params ?? {}).map(([name, value]) => toParameter(name, value)),
    holds: MEMBER_LIST,
    stamp: 'heartbeat',
    beliefs: [LIVE, SUSPECT, STALE, DEAD, REMOVED],
    messageKinds: [{ name: 'message', shape: 'letter', letter: 'M', isOwn: true }],
    isUserCode: true,
    check: ok,
    canReply: () => true,
    // The engine cannot tell where a body keeps its timestamps.
    garble: (body) => body,
    start(env) {
      const user = definition.start(contextOf(env, 'start'))
      return scheduleRound({ user, roundTick: 0, wakeTick: 0, sendTick: 0 }, env)
    },
    resume: scheduleRound,
    onTick(state, env) {
      if (env.tick >= state.roundTick) {
        scheduleRound(state, env)
        return toOutgoing(definition.onRound(state.user, contextOf(env, 'round')), env)
      }
      // The engine also wakes a node between rounds, as when its clock is set.
      state.wakeTick = state.roundTick
      state.sendTick = state.roundTick
      return []
    },
    onMessage(state, { from, seq, body }, env) {
      // A duplicated message shares its body with the original.
      const message = { from, body: structuredClone(body) }
      return toOutgoing(definition.onMessage(state.user, message, contextOf(env, 'message', from, seq)), env)
    },
    members: (state, env) => toMembers(definition, state.user, env),
  }
}

function toParameter(name: string, value: number): Parameter {
  if (CLUSTER_PARAMETERS.some((shared) => shared.name === name))
    throw new Error(`Every protocol has the parameter "${name}" already. Set it in the scenario.`)
  const [minimum, maximum] = [0, Number.MAX_SAFE_INTEGER]
  return number(name, {
    unit: 'count',
    default: orThrow(readInteger(name, value, minimum, maximum)),
    minimum,
    maximum,
  })
}

/**
 * Each callback draws from a random stream of its own, so that two messages in one tick get different
 * numbers.
 */
function contextOf(env: Env, purpose: string, from = 0, seq = 0): NodeContext<string> {
  let rng: Rng | undefined
  return {
    id: env.self,
    nodes: env.nodes,
    seeds: env.seeds,
    params: env.params as NodeContext<string>['params'],
    timeMs: env.monotonicMs,
    random(count) {
      orThrow(readInteger('The argument of random()', count, 1, 2 ** 32))
      rng ??= createRng(env.rng(purpose).next(), from, seq, purpose)
      return rng.below(count)
    },
  }
}

function toOutgoing(messages: readonly OutgoingMessage[] = [], { self, nodes }: Env): Outgoing[] {
  if (!Array.isArray(messages))
    throw new Error('onRound and onMessage must return an array of messages, or nothing.')
  return messages.map(({ to, body }) => {
    if (!Number.isInteger(to) || to < 0 || to >= nodes || to === self)
      throw new Error(`Node ${self} cannot send to ${to}. Send to another node from 0 to ${nodes - 1}.`)
    return { to, kind: 0, body: structuredClone(body), bytes: 0 }
  })
}

function toMembers(definition: AnyDefinition, state: unknown, env: Env): Members {
  const stamps = new Float64Array(env.nodes).fill(ABSENT)
  const beliefs = new Uint8Array(env.nodes)
  const entries = definition.members(state, contextOf(env, 'members'))
  if (!Array.isArray(entries)) throw new Error('members must return an array, indexed by node.')
  for (let member = 0; member < env.nodes; member++) {
    const { belief = 'unknown', timestamp = 0 } = entries[member] ?? {}
    if (!BELIEFS.includes(belief))
      throw new Error(`"${belief}" is not a belief. Use one of: ${BELIEFS.join(', ')}.`)
    if (!Number.isSafeInteger(timestamp)) throw new Error(`A timestamp must be an integer, not ${timestamp}.`)
    beliefs[member] = BELIEFS.indexOf(belief)
    if (belief !== 'unknown' && belief !== 'removed') stamps[member] = timestamp
  }
  return { stamps, beliefs }
}
