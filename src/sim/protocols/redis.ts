/**
 * Redis Cluster's failure detector (Sanfilippo 2011–; as in Redis 8, or 7.0), the one widespread detector
 * that votes. Each second a node pings a random member, and also any that has been silent for half of
 * cluster-node-timeout. A ping that stays unanswered for the whole timeout flags the member PFAIL, which is
 * only a local suspicion. Pings and pongs carry these flags as failure reports. A node that has flagged a
 * member PFAIL and has reports from a majority of masters flags it FAIL and broadcasts that.
 *
 * So a minority partition suspects everyone but fails no one, and two sides can never both decide. The cost
 * is that without a majority no failure is ever declared.
 *
 * Every node here is a master that serves slots and so has a vote. Configuration epochs change only in
 * failovers, which are not modelled. Gossip from a known member is trusted, flags included, so a newcomer
 * learns at once who has failed. An unknown node is added only by CLUSTER MEET or by a member's gossip. The
 * cluster bus uses TCP: Redis keeps a connection per pair, while here each message opens a stream and is a
 * little slower. As in Redis, all times are wall clock times, so setting a clock forward by more than the
 * timeout makes that node briefly suspect everyone.
 *
 * A restarted node always reads its members from nodes.conf.
 *
 * Not modelled: the new name of a process that lost its nodes.conf, whose old name stays failed for good; and
 * two processes with one name from a copied nodes.conf. Among five real servers the others saw those as one
 * member whose address changed about once a second, and did not detect the death of one.
 *
 * Not guaranteed: that all nodes agree at any moment; that a member that responds again is cleared within two
 * timeouts of its FAIL; that a new node that reached no one within its first timeout ever retries, since Redis
 * deletes a handshake that has lasted that long (clusterNodeCronHandleReconnect).
 */

import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import type { Declaration, Message, Outgoing, Protocol } from '../core/protocol.ts'
import { ok } from '../core/result.ts'
import {
  applyFailureReport,
  clearFailureIfNeeded,
  clusterCron,
  cronTicks,
  markFailing,
  pingRandomNode,
  recordTraffic,
} from './redis/failure-detection.ts'
import {
  FAIL,
  type ForgottenEntry,
  type GossipEntry,
  heartbeatMessage,
  MEET,
  PING,
  PONG,
  REDIS_MESSAGES,
  type RedisBody,
} from './redis/messages.ts'
import {
  addClusterNode,
  blacklistTtlMs,
  CALLED,
  forgetNode,
  initialRedisState,
  isListed,
  loadNodesConf,
  REDIS_PARAMETERS,
  type RedisEnv,
  type RedisState,
  TO_MEET,
} from './redis/state.ts'

/** A gossiped pong time is accepted if it is at most this far in the future. */
const TOLERANCE_MS = 500

export const redisDeclaration: Declaration<typeof REDIS_PARAMETERS> = {
  name: 'redis',
  parameters: REDIS_PARAMETERS,
  mainParameter({ roundMs }) {
    const step = Math.max(100, Math.ceil(roundMs / 2))
    return { name: 'nodeTimeoutMs', minimum: step, maximum: 40 * step, step }
  },
  holds: MEMBER_LIST,
  stamp: 'incarnation',
  beliefs: [LIVE, SUSPECT, DEAD, REMOVED],
  persistsState: true,
  messageKinds: REDIS_MESSAGES,
  probeKinds: { ping: PING, ack: PONG },
  notes: ['confirmations'],
  presets: [
    { name: 'standard', params: {} },
    { name: 'impatient', params: { nodeTimeoutMs: 2000 } },
  ],
  check: ok,
  canReply: () => true,
  removes: () => true,
}

export const redis: Protocol<RedisState, typeof REDIS_PARAMETERS> = {
  ...redisDeclaration,

  start: initialRedisState,
  resume: loadNodesConf,

  onTick(state, env) {
    // Redis reads its sockets before it runs its timers, so a paused node first handles what has queued.
    if (!state.isBehind && isLate(state, env)) {
      Object.assign(state, { isBehind: true, wakeTick: env.tick + 1, sendTick: env.tick + 1 })
      return []
    }
    const outgoing: Outgoing[] = []
    if (env.tick >= state.roundTick) {
      state.roundTick = env.nextRoundTick
      outgoing.push(...pingRandomNode(state, env))
    }
    outgoing.push(...clusterCron(state, env))
    Object.assign(state, { isBehind: false, cronMs: env.clockMs })
    scheduleWake(state, env.tick + cronTicks(env))
    return outgoing
  },

  onMessage(state, message, env) {
    const { sender, epoch, entries } = message.body as RedisBody
    const replies =
      message.kind === PONG || message.kind === FAIL ? [] : [heartbeatMessage(state, sender, PONG, env)]
    if (!isListed(state, sender)) {
      handleHandshake(state, message, env)
      return replies
    }
    if (message.kind === PONG) recordPong(state, sender, env)
    recordTraffic(state, sender, env)
    state.stamps[sender] = Math.max(epoch, state.stamps[sender] as number)
    return [...replies, ...entries.flatMap((entry) => processGossipEntry(state, sender, entry, message, env))]
  },

  onRemove(state, member, env) {
    if (isListed(state, member)) forgetNode(state, member, env)
    return []
  },

  // CLUSTER MEET: the next cron run starts the handshake.
  onJoin(state, through) {
    if (!isListed(state, through)) state.met[through] = TO_MEET
    return []
  },

  entries: (body) =>
    (body as RedisBody).entries.map(({ member, belief }) => ({ member, stamp: ABSENT, belief })),

  // PFAIL follows at the first cron run from the deadline on.
  *timers({ beliefs, pingedMs, heardMs }, { params, tickAfterClock }) {
    for (const [member, pingMs] of pingedMs.entries()) {
      if (pingMs === ABSENT || beliefs[member] !== LIVE) continue
      const sinceMs = Math.max(pingMs, heardMs[member] as number)
      yield {
        member,
        startTick: tickAfterClock(sinceMs),
        deadlineTick: tickAfterClock(sinceMs + params.nodeTimeoutMs),
      }
    }
  },

  members: (state) => state,
}

/**
 * Handles the handshake with an unknown node. A MEET is called back even if the node is blacklisted, and a
 * PONG to our call adds it. Its gossip only counts from its next message on.
 */
function handleHandshake(state: RedisState, { kind, body }: Message, env: RedisEnv): void {
  const { sender } = body as RedisBody
  if (kind === MEET && state.met[sender] === 0) state.met[sender] = CALLED
  if (kind !== PONG || state.met[sender] === 0) return
  addClusterNode(state, sender, LIVE)
  recordPong(state, sender, env)
}

/** Records a pong. */
function recordPong(state: RedisState, member: number, env: RedisEnv): void {
  state.answeredMs[member] = env.clockMs
  state.pingedMs[member] = Number.NEGATIVE_INFINITY
  clearFailureIfNeeded(state, member, env)
}

/** Processes one gossip entry from a known member. */
function processGossipEntry(
  state: RedisState,
  by: number,
  entry: GossipEntry | ForgottenEntry,
  { kind }: Message,
  env: RedisEnv,
): Outgoing[] {
  const { member, belief } = entry
  if (member === env.self) return []
  if ('ttlMs' in entry) {
    if (isListed(state, member)) forgetNode(state, member, env, entry.ttlMs)
    return []
  }
  if (!isListed(state, member)) {
    if (kind !== FAIL && blacklistTtlMs(state, member, env) <= 0) addClusterNode(state, member, belief)
    return []
  }
  if (kind === FAIL) {
    if (state.beliefs[member] !== DEAD) markFailing(state, member, env)
    return []
  }
  const fails = belief !== LIVE
  const isTrusted =
    !fails && state.pingedMs[member] === Number.NEGATIVE_INFINITY && state.reports[member]?.length === 0
  // A member that just answered another node need not be pinged so soon.
  if (isTrusted && entry.answeredMs <= env.clockMs + TOLERANCE_MS)
    state.answeredMs[member] = Math.max(entry.answeredMs, state.answeredMs[member] as number)
  return applyFailureReport(state, member, by, fails, env)
}

function isLate({ cronMs }: RedisState, env: RedisEnv): boolean {
  const { roundMs, ticksPerRound } = env.params
  return env.clockMs - cronMs > (2 * cronTicks(env) * roundMs) / ticksPerRound
}

function scheduleWake(state: RedisState, tick: number): void {
  state.wakeTick = Math.min(tick, state.roundTick)
  state.sendTick = state.wakeTick
}
