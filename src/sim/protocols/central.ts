/**
 * Centralised heartbeating, as in load balancers and the masters of many systems. Each round every process
 * calls the monitor, node 0, which replies with its list. The monitor alone declares a member dead, after
 * more than T_fail of silence, and the others adopt its list. It takes 2 (n − 1) messages per round, all
 * through one node. Everyone learns of a failure within T_fail plus a round plus three latencies; the next
 * round makes up for a lost message.
 *
 * The monitor knows the initial members in advance, and expects to hear from them too. Otherwise one that
 * failed while the monitor was down would stay alive in every list. A restarted monitor cannot know the members
 * that joined later, so a node that has a higher counter for one of them sends it with its next heartbeat.
 *
 * Assumes that T_fail exceeds a round plus the latency.
 *
 * Not guaranteed: anything while the monitor is down. Neither its failure nor any other is detected then.
 * A member that only the monitor cannot reach is dead to all.
 */

import { ABSENT, DEAD, LIVE, STALE, UNKNOWN } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { checkTimeoutAssumption } from '../core/network/latency.ts'
import { heartbeatTimeout } from '../core/parameters/main-parameter.ts'
import type { Declaration, Env, Outgoing, Protocol } from '../core/protocol.ts'
import { stampEntries } from '../core/records/round-details.ts'
import { ok } from '../core/result.ts'
import {
  BASELINE_PARAMETERS,
  type BaselineEnv,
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

/** The monitor's node index. */
export const MONITOR = 0
const REQUEST = 0
const REPLY = 1
const FAREWELL = 2
const BEAT_BYTES = 8
const BYTES_PER_ENTRY = 9

interface CentralState extends HeartbeatState {
  /** The late joiners whose counters the monitor has lost, according to its last list. */
  forgotten: readonly number[]
}

export const centralDeclaration: Declaration<typeof BASELINE_PARAMETERS> = {
  name: 'central',
  parameters: BASELINE_PARAMETERS,
  mainParameter: heartbeatTimeout,
  holds: MEMBER_LIST,
  stamp: 'heartbeat',
  beliefs: [LIVE, DEAD],
  messageKinds: [
    { name: 'request', shape: 'ask', letter: 'Q' },
    { name: 'reply', shape: 'answer', letter: 'A' },
    { name: 'farewell', shape: 'letter', letter: 'F' },
  ],

  check: ok,
  checkTiming: checkTimeoutAssumption,
  canReply: () => true,
}

export const central: Protocol<CentralState, typeof BASELINE_PARAMETERS> = {
  ...centralDeclaration,

  start: (env) => ({ ...startHeartbeats(env, env.generation()), forgotten: [] }),

  resume: (memory, env) => resumeHeartbeats(memory, env, env.generation()),

  onTick(state, env) {
    // Only the monitor receives heartbeats, so only it has a deadline.
    if (env.monotonicMs > state.deadlineMs) declareDead(state, env)
    const outgoing = env.tick >= state.roundTick ? beginRound(state, env) : []
    scheduleHeartbeat(state, env)
    return outgoing
  },

  onMessage(state, { from, kind, body }, env) {
    const list = body as Float64Array
    if (kind === REPLY) adoptList(state, list, env)
    else recordHeartbeats(state, from, list, env)
    if (kind === FAREWELL && markLeft(state, from, list[from] as number, env.params, env))
      state.beliefs[from] = DEAD
    scheduleHeartbeat(state, env)
    return kind === REQUEST ? [reply(state, from)] : []
  },

  onLeave: (state, env) => (env.self === MONITOR ? [] : [call(state, FAREWELL, env)]),
  entries(body, kind) {
    const list = body as Float64Array
    if (kind !== REPLY) return stampEntries(list)
    const nodes = list.length / 2
    return Array.from(list.subarray(0, nodes), (stamp, member) => ({
      member,
      stamp,
      belief: list[nodes + member] as number,
    })).filter(({ belief }) => belief !== UNKNOWN)
  },
  members: (state) => state,
}

/** Merges the caller's counter, and any that it sends for a late joiner. */
function recordHeartbeats(state: HeartbeatState, from: number, list: Float64Array, env: BaselineEnv): void {
  for (const member of [from, ...env.absent])
    mergeCounter(state, member, list[member] as number, env.params, env)
}

/** Declares the timed-out members dead. */
function declareDead(state: HeartbeatState, env: BaselineEnv): void {
  sweepCounters(state, env.params, env)
  state.beliefs.forEach((belief, member) => {
    if (belief === STALE) state.beliefs[member] = DEAD
  })
}

function beginRound(state: CentralState, env: BaselineEnv): Outgoing[] {
  incrementHeartbeat(state, env)
  if (env.self !== MONITOR) return [call(state, REQUEST, env)]
  declareMissingDead(state, env)
  return []
}

/** Declares dead the initial members that have not called within T_fail of the monitor's start. */
function declareMissingDead({ beliefs, heardMs }: HeartbeatState, env: BaselineEnv): void {
  for (let member = 0; member < env.nodes; member++) {
    if (beliefs[member] !== UNKNOWN || env.absent.has(member)) continue
    if (env.monotonicMs - (heardMs[member] as number) > env.params.tFailMs) beliefs[member] = DEAD
  }
}

/** Sends the node's counter to the monitor, and those that the monitor has lost. */
function call(state: CentralState, kind: number, { self }: Env): Outgoing {
  const { forgotten, stamps } = state
  const body = singleCounterList(self, state)
  for (const member of forgotten) body[member] = stamps[member] as number
  return { to: MONITOR, kind, body, bytes: (1 + forgotten.length) * BEAT_BYTES }
}

/** The monitor's reply: all counters, followed by its beliefs. */
function reply({ stamps, beliefs }: HeartbeatState, to: number): Outgoing {
  const nodes = stamps.length
  const body = new Float64Array(2 * nodes)
  body.set(stamps)
  body.set(beliefs, nodes)
  const entries = beliefs.reduce((sum, belief) => sum + (belief === UNKNOWN ? 0 : 1), 0)
  return { to, kind: REPLY, body, bytes: entries * BYTES_PER_ENTRY }
}

/** Adopts the monitor's list, except the node's own entry. A reordered, older list is ignored. */
function adoptList(state: CentralState, list: Float64Array, { self, absent }: Env): void {
  const { stamps, beliefs } = state
  const nodes = stamps.length
  if ((list[MONITOR] as number) < (stamps[MONITOR] as number)) return
  // Two lists of one round may arrive in either order, so only a later round's shows that a counter was lost.
  if ((list[MONITOR] as number) > (stamps[MONITOR] as number))
    state.forgotten = [...absent].filter(
      (member) =>
        member !== self && beliefs[member] === LIVE && (list[member] as number) < (stamps[member] as number),
    )
  for (let member = 0; member < nodes; member++) {
    const count = list[member] as number
    const belief = list[nodes + member] as number
    // A member that has never called the monitor has no counter.
    const isCurrent = count === ABSENT ? belief === DEAD : count >= (stamps[member] as number)
    if (member === self || !isCurrent) continue
    stamps[member] = Math.max(count, stamps[member] as number)
    beliefs[member] = belief
  }
}
