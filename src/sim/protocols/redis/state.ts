/** The parameters and node state of Redis Cluster, and the operations that add and forget members. */

import { ABSENT, DEAD, LIVE, REMOVED, UNKNOWN } from '../../core/members/belief.ts'
import {
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
  ROUND_MS,
  type SettingsOf,
} from '../../core/parameters/cluster-parameters.ts'
import { choice, number, type Params, valueIn } from '../../core/parameters/parameter.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { membersWhere } from '../parts/members-where.ts'

export const REDIS_PARAMETERS = [
  // cluster-node-timeout in redis.conf.
  number('nodeTimeoutMs', { unit: 'ms', default: 15_000, minimum: 100, maximum: 1_000_000_000 }),
  choice('redisVersion', ['v8', 'v7.0'], { default: 'v8', rare: true }),
  { ...ROUND_MS, default: 1000 },
  { ...LATENCY_MIN_TICKS, default: 1 },
  {
    ...LATENCY_MAX_TICKS,
    default: (earlier: Params) => Math.max(2, valueIn(earlier, LATENCY_MIN_TICKS)),
  },
]

type RedisSettings = SettingsOf<typeof REDIS_PARAMETERS>
export type RedisEnv = Env<RedisSettings>

export const CALLED = 1
export const TO_MEET = 2

/** Another master's report that a member is failing, and when it arrived. */
export interface FailureReport {
  readonly by: number
  heardMs: number
}

/** Arrays are by member index. Times are wall clock ms, or ABSENT if there is none. */
export interface RedisState extends NodeState {
  /** The tick of the next random ping. */
  roundTick: number
  /**
   * Configuration epochs. ABSENT for a member known only from gossip, which has not announced its slots yet.
   */
  readonly stamps: Float64Array
  readonly beliefs: Uint8Array
  /** How many others report a member as failing. */
  readonly notes: readonly [confirmations: Int32Array]
  /** CALLED if the node keeps a link to the member, TO_MEET if that must start with a MEET, otherwise 0. */
  readonly met: Uint8Array
  /** When the current link was opened. */
  readonly linkedMs: Float64Array
  /** When the oldest unanswered ping was sent. */
  readonly pingedMs: Float64Array
  readonly answeredMs: Float64Array
  /** When the member itself last sent anything. */
  readonly heardMs: Float64Array
  readonly failedMs: Float64Array
  /** When the member's time on the blacklist ends. */
  readonly blacklistEndMs: Float64Array
  readonly reports: FailureReport[][]
  cronMs: number
  /** The node was paused and has not yet read its queued messages. */
  isBehind: boolean
}

/** Returns the state of a node that knows only its seeds' addresses. */
export function initialRedisState({
  self,
  nodes,
  seeds,
  tick,
  nextRoundTick,
  clockMs,
}: RedisEnv): RedisState {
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
    blacklistEndMs: never(),
    reports: Array.from({ length: nodes }, () => []),
    cronMs: clockMs,
    isBehind: false,
  }
  // Creating a cluster gives each master a distinct epoch.
  state.stamps[self] = self + 1
  state.beliefs[self] = LIVE
  for (const seed of seeds) state.met[seed] = TO_MEET
  return state
}

/**
 * Returns the state after reading nodes.conf, which holds the members and their FAIL flags. PFAIL flags and
 * failure reports are not saved, and all timers restart.
 */
export function loadNodesConf(memory: RedisState, env: RedisEnv): RedisState {
  const state = initialRedisState(env)
  for (const member of listedPeers(memory, env.self)) {
    const fails = memory.beliefs[member] === DEAD
    state.stamps[member] = memory.stamps[member] as number
    state.beliefs[member] = fails ? DEAD : LIVE
    state.failedMs[member] = fails ? env.clockMs : ABSENT
    state.answeredMs[member] = env.clockMs
    state.met[member] = CALLED
  }
  return state
}

/** Adds a member to the list. */
export function addClusterNode({ beliefs, met }: RedisState, member: number, belief: number): void {
  beliefs[member] = belief
  met[member] = CALLED
}

export function isListed({ beliefs }: Pick<RedisState, 'beliefs'>, member: number): boolean {
  return beliefs[member] !== UNKNOWN && beliefs[member] !== REMOVED
}

/** Whether a member has announced its slots, and so counts as a voting master. */
export function isServing({ stamps }: Pick<RedisState, 'stamps'>, member: number): boolean {
  return stamps[member] !== ABSENT
}

/** Returns the other listed members, in index order. */
export function listedPeers(state: RedisState, self: number): number[] {
  return membersWhere(state.beliefs.length, (member) => member !== self && isListed(state, member))
}

// CLUSTER FORGET (clusterDelNode and the blacklist) removes a member from one node's list and ignores gossip
// about it for a minute. Since 7.2, pings and pongs carry the blacklist, so one command reaches every node:
// within 2 s among four redis-server 8.8 masters. In 7.0 an operator must send it to every node within that
// minute, or gossip restores the member: after 61 s among four masters. CLUSTER MEET restores it too, but
// since 7.2 only for good once the minute is over. Its own pings never do.

const BLACKLIST_TTL_MS = 60_000

/** Removes a member, with the failure reports by and about it. */
export function forgetNode(state: RedisState, member: number, env: RedisEnv, ttlMs = BLACKLIST_TTL_MS): void {
  state.blacklistEndMs[member] = env.clockMs + ttlMs
  for (const times of [state.stamps, state.linkedMs, state.pingedMs, state.answeredMs, state.heardMs])
    times[member] = ABSENT
  state.failedMs[member] = ABSENT
  state.met[member] = 0
  state.beliefs[member] = REMOVED
  state.reports.forEach((reports, subject) => {
    const others = subject === member ? [] : reports.filter(({ by }) => by !== member)
    state.reports[subject] = others
    state.notes[0][subject] = others.length
  })
}

/** How much longer the member is blacklisted; not positive if it is not. */
export function blacklistTtlMs(
  { blacklistEndMs }: RedisState,
  member: number,
  { clockMs }: RedisEnv,
): number {
  return (blacklistEndMs[member] as number) - clockMs
}
