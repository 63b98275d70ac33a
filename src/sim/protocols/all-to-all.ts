/**
 * All-to-all heartbeating: each round every process sends its heartbeat to every other, and a member that has
 * been silent for more than T_fail is stale. This is the baseline that van Renesse, Minsky and Hayden 1998
 * start from. Nodes are independent: all detect a failure within T_fail plus the latency, and a lost message
 * costs one observer one heartbeat.
 *
 * It takes n (n − 1) messages per round. All addresses are known in advance, as from a configuration file.
 * Counters start at the process's generation, so a restart is not mistaken for old heartbeats. A leaving node
 * notifies everyone.
 *
 * Assumes that T_fail exceeds a round plus the latency.
 *
 * Not guaranteed: anything about members that cannot reach each other. The two sides of a partition mark each
 * other stale, and so do the two ends of a cut link, even if all other nodes see both.
 */

import { LIVE, STALE } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { checkTimeoutAssumption } from '../core/network/latency.ts'
import { heartbeatTimeout } from '../core/parameters/main-parameter.ts'
import type { Declaration, Env, Outgoing, Protocol } from '../core/protocol.ts'
import { ok } from '../core/result.ts'
import {
  BASELINE_PARAMETERS,
  type HeartbeatState,
  incrementHeartbeat,
  markLeft,
  mergeCounter,
  resumeHeartbeats,
  scheduleHeartbeat,
  singleCounterList,
  startHeartbeats,
  sweepCounters,
} from './parts/counters.ts'
import { membersWhere } from './parts/members-where.ts'

const BEAT = 0
const FAREWELL = 1
const BEAT_BYTES = 8

export const allToAllDeclaration: Declaration<typeof BASELINE_PARAMETERS> = {
  name: 'all-to-all',
  parameters: BASELINE_PARAMETERS,
  mainParameter: heartbeatTimeout,
  holds: MEMBER_LIST,
  stamp: 'heartbeat',
  bySilence: true,
  beliefs: [LIVE, STALE],
  messageKinds: [
    { name: 'beat', shape: 'letter', letter: 'B' },
    { name: 'farewell', shape: 'letter', letter: 'F' },
  ],

  check: ok,
  checkTiming: checkTimeoutAssumption,
  canReply: () => false,
}

export const allToAll: Protocol<HeartbeatState, typeof BASELINE_PARAMETERS> = {
  ...allToAllDeclaration,

  start: (env) => startHeartbeats(env, env.generation()),
  resume: (memory, env) => resumeHeartbeats(memory, env, env.generation()),

  onTick(state, env) {
    if (env.monotonicMs > state.deadlineMs) sweepCounters(state, env.params, env)
    const outgoing = env.tick >= state.roundTick ? beginRound(state, env) : []
    scheduleHeartbeat(state, env)
    return outgoing
  },

  onMessage(state, { from, kind, body }, env) {
    const count = (body as Float64Array)[from] as number
    mergeCounter(state, from, count, env.params, env)
    if (kind === FAREWELL) markLeft(state, from, count, env.params, env)
    scheduleHeartbeat(state, env)
    return []
  },

  onLeave: (state, env) => toOthers(state, FAREWELL, env),

  members: (state) => state,
}

function beginRound(state: HeartbeatState, env: Env): Outgoing[] {
  incrementHeartbeat(state, env)
  return toOthers(state, BEAT, env)
}

function toOthers(state: HeartbeatState, kind: number, env: Env): Outgoing[] {
  const body = singleCounterList(env.self, state)
  const others = membersWhere(state.stamps.length, (member) => member !== env.self)
  return others.map((to) => ({ to, kind, body, bytes: BEAT_BYTES }))
}
