/**
 * Heartbeat counters: the gossip-style failure detector of van Renesse, Minsky and Hayden 1998. Each round a
 * node increments its own heartbeat and sends its list of counters to a random member; the receiver merges by
 * maximum. The receiver notes by its own clock when a counter grew, so no two clocks are ever compared. A
 * member whose counter has not grown for more than T_fail has failed, here called stale, and after more than
 * T_cleanup it is removed.
 *
 * A member that is removed too early comes back: a node that still lists the old counter sends it, and a node
 * that removed it takes it for a new member. The paper therefore removes at twice T_fail. That is only enough
 * if failed entries are withheld from the lists that are sent, which the paper does not mention; with
 * `withhold` off, dead members become zombies that pass from list to list for ever.
 *
 * Partners are chosen as in timestamps.ts: a seed that is not listed is retried, in addition to the round's gossip.
 *
 * Assumed: T_fail is longer than a round plus a message's latency.
 *
 * Not guaranteed: that a failure is detected within any fixed time, since the last heartbeat may reach a node
 * late; that there are no false positives, whose probability is in sim/core/members/false-positive.ts; that the sides
 * of a healed partition merge soon, since failed members get no gossip and a seed is contacted again only
 * once it has been removed (the paper's recovery broadcast is not implemented). A restarted process counts
 * from zero and is ignored until it passes its old counter or has been removed; with `generation` it starts
 * at its clock's reading instead, as Cassandra's generations do.
 */

import { ABSENT, LIVE, REMOVED, STALE } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { gossipCandidates } from '../core/network/candidates.ts'
import { checkTimeoutAssumption } from '../core/network/latency.ts'
import { type SettingsOf, TOPOLOGY } from '../core/parameters/cluster-parameters.ts'
import { gossipTimeout } from '../core/parameters/main-parameter.ts'
import { number, onOrOff, type Params, valueIn } from '../core/parameters/parameter.ts'
import { GOSSIP_T_FAIL, timeoutForSize } from '../core/parameters/timeouts.ts'
import type { Declaration, Env, Outgoing, Protocol } from '../core/protocol.ts'
import { err, ok } from '../core/result.ts'
import {
  type HeartbeatState,
  incrementHeartbeat,
  mergeCounter,
  resumeHeartbeats,
  scheduleHeartbeat,
  startHeartbeats,
  sweepCounters,
} from './parts/counters.ts'
import { MAX_FUTURE } from './parts/max-skew.ts'
import { type Caller, pickNeighbours, pickPartners } from './parts/partners.ts'

const BYTES_PER_ENTRY = 8

const GENERATION = onOrOff('generation', { default: false })

const PARAMETERS = [
  number('fanout', { unit: 'count', default: 1, minimum: 1, maximum: 64 }),
  GOSSIP_T_FAIL,
  number('tCleanupMs', {
    unit: 'ms',
    default: (earlier) => 2 * valueIn(earlier, GOSSIP_T_FAIL),
    minimum: 1,
    maximum: 2_000_000_000,
  }),
  onOrOff('withhold', { default: true }),
  GENERATION,
  { ...MAX_FUTURE, applies: (earlier: Params) => valueIn(earlier, GENERATION) },
  TOPOLOGY,
]

type Settings = SettingsOf<typeof PARAMETERS>
type State = HeartbeatState & Caller

export const heartbeatsDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'heartbeats',
  parameters: PARAMETERS,
  mainParameter: gossipTimeout,
  paramsForSize: timeoutForSize,
  holds: MEMBER_LIST,
  stamp: 'heartbeat',
  atScale: { maxNodes: 4096, lists: 'full' },
  bySilence: true,
  beliefs: [LIVE, STALE, REMOVED],
  partnerPool: ({ topology }) => (topology === 'full' ? 'live' : 'neighbours'),
  messageKinds: [{ name: 'push', shape: 'letter', letter: 'L' }],
  presets: [
    { name: 'withheld', params: {} },
    { name: 'zombies', params: { withhold: false } },
  ],

  check(params) {
    return params.tCleanupMs < params.tFailMs
      ? err('out-of-order', { low: 'tFailMs', high: 'tCleanupMs' })
      : ok(params)
  },

  checkTiming: checkTimeoutAssumption,
  canReply: () => false,

  gossipTiming: ({ fanout, tFailMs, roundMs, topology }) =>
    topology === 'full' ? { fanout, rounds: tFailMs / roundMs } : null,
}

export const heartbeats: Protocol<State, typeof PARAMETERS> = {
  ...heartbeatsDeclaration,

  start: (env) => ({
    ...startHeartbeats(env, firstCount(env)),
    joinEndMs: env.monotonicMs + env.params.tFailMs,
  }),
  resume: (memory, env) => resumeHeartbeats(memory, env, firstCount(env)),

  onTick(state, env) {
    const settings = env.params
    if (env.monotonicMs > state.deadlineMs) sweepCounters(state, settings, env)
    const outgoing = env.tick >= state.roundTick ? beginRound(state, settings, env) : []
    scheduleHeartbeat(state, env)
    return outgoing
  },

  onMessage(state, message, env) {
    const settings = env.params
    const list = message.body as Float64Array
    for (let member = 0; member < list.length; member++)
      mergeCounter(state, member, list[member] as number, settings, env)
    scheduleHeartbeat(state, env)
    return []
  },

  members: (state) => state,
}

function firstCount(env: Env<Settings>): number {
  return env.params.generation ? env.generation() : 0
}

/** Increments the node's heartbeat and gossips its list. */
function beginRound(state: State, settings: Settings, env: Env): Outgoing[] {
  const { stamps, beliefs } = state
  incrementHeartbeat(state, env)
  const body = env.copyOf?.(stamps) ?? stamps.slice()
  let entries = 0
  for (let member = 0; member < body.length; member++) {
    if (settings.withhold && beliefs[member] !== LIVE) body[member] = ABSENT
    if (body[member] !== ABSENT) entries++
  }
  const partners =
    settings.topology === 'full'
      ? pickPartners(state, gossipCandidates(beliefs, env), settings.fanout, env)
      : pickNeighbours(settings.fanout, env)
  return partners.map((to) => ({ to, kind: 0, body, bytes: entries * BYTES_PER_ENTRY }))
}
