/** What a node of a Redis Cluster keeps of each of the others. */
import { ABSENT, DEAD, LIVE, REMOVED, UNKNOWN } from '../../core/belief.ts'
import {
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
  ROUND_MS,
  type SettingsOf,
} from '../../core/cluster-parameters.ts'
import { number, type Params, valueIn } from '../../core/parameter.ts'
import type { Env, NodeState } from '../../core/protocol.ts'

export const REDIS_PARAMETERS = [
  // What redis.conf calls cluster-node-timeout.
  number('nodeTimeoutMs', { unit: 'ms', default: 15_000, minimum: 100, maximum: 1_000_000_000 }),
  { ...ROUND_MS, default: 1000 },
  { ...LATENCY_MIN_TICKS, default: 1 },
  {
    ...LATENCY_MAX_TICKS,
    default: (earlier: Params) => Math.max(2, valueIn(earlier, LATENCY_MIN_TICKS)),
  },
]

export type RedisSettings = SettingsOf<typeof REDIS_PARAMETERS>
export type RedisEnv = Env<RedisSettings>

export const CALLED = 1
export const TO_MEET = 2

/** Somebody else's word that a member does not answer, and when it came. */
export interface FailureReport {
  readonly by: number
  heardMs: number
}

/** Times are readings of the node's own clock in ms, ABSENT where there is none. Lists go by member index. */
export interface RedisState extends NodeState {
  /** When it pings somebody at random next. */
  roundTick: number
  /** The members' configuration epochs; ABSENT of whom others speak, and who has not said itself yet which slots it serves. */
  readonly stamps: Float64Array
  readonly beliefs: Uint8Array
  /** How many others report a member as failing. */
  readonly notes: readonly [confirmations: Int32Array]
  /** Who is called: CALLED, or TO_MEET where the first call is to introduce the node; else 0. */
  readonly met: Uint8Array
  /** When the link was opened that is used now. */
  readonly linkedMs: Float64Array
  /** When the first ping was sent that was not answered yet. */
  readonly pingedMs: Float64Array
  readonly answeredMs: Float64Array
  /** When anything was heard of the member itself. */
  readonly heardMs: Float64Array
  readonly failedMs: Float64Array
  /** When an operator had it forgotten. */
  readonly forgottenMs: Float64Array
  readonly reports: FailureReport[][]
  lookedMs: number
  /** The node was late and has not read yet what came in the meantime. */
  isBehind: boolean
}

/** A node that knows the addresses of its seeds. */
export function freshState({ self, nodes, seeds, tick, nextRoundTick, clockMs }: RedisEnv): RedisState {
  const never = (): Float64Array => new Float64Array(nodes).fill(ABSENT)
  const state: RedisState = {
    wakeTick: tick + 1,
    sendTick: tick + 1,
    roundTick: nextRoundTick,
    stamps: never(),
    beliefs: new Uint8Array(nodes).fill(UNKNOWN),
    notes: [new Int32Array(nodes)],
    met: new Uint8Array(nodes),
    linkedMs: never(),
    pingedMs: never(),
    answeredMs: never(),
    heardMs: never(),
    failedMs: never(),
    forgottenMs: never(),
    reports: Array.from({ length: nodes }, () => []),
    lookedMs: clockMs,
    isBehind: false,
  }
  // Whoever makes a cluster gives each master an epoch of its own.
  state.stamps[self] = self + 1
  state.beliefs[self] = LIVE
  for (const seed of seeds) state.met[seed] = TO_MEET
  return state
}

/**
 * A node that has read its nodes.conf: who is in the list, and with which verdict. Its own doubts, and the word of others, are
 * not written down; and since when somebody was silent begins anew.
 */
export function recallNodes(memory: RedisState, env: RedisEnv): RedisState {
  const state = freshState(env)
  for (const member of listed(memory, env.self)) {
    const fails = memory.beliefs[member] === DEAD
    state.stamps[member] = memory.stamps[member] as number
    state.beliefs[member] = fails ? DEAD : LIVE
    state.failedMs[member] = fails ? env.clockMs : ABSENT
    state.answeredMs[member] = env.clockMs
    state.met[member] = CALLED
  }
  return state
}

/** Puts a member into the list. */
export function enlist({ beliefs, met }: RedisState, member: number, belief: number): void {
  beliefs[member] = belief
  met[member] = CALLED
}

/** Whether a member is in the list. */
export function isListed({ beliefs }: Pick<RedisState, 'beliefs'>, member: number): boolean {
  return beliefs[member] !== UNKNOWN && beliefs[member] !== REMOVED
}

/** Whether a member has said which slots it serves, and so counts as a master. */
export function isServing({ stamps }: Pick<RedisState, 'stamps'>, member: number): boolean {
  return stamps[member] !== ABSENT
}

/** The others in the list, in order. */
export function listed(state: RedisState, self: number): number[] {
  return [...state.beliefs.keys()].filter((member) => member !== self && isListed(state, member))
}
