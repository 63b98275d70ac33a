/**
 * Redis Cluster's failure detection: the cron that pings members and flags them PFAIL, and the majority vote
 * that promotes PFAIL to FAIL. The cron runs ten times per round, as Redis's does per second.
 */

import { pickSome } from '../../core/math/rng.ts'
import { ABSENT, DEAD, LIVE, SUSPECT } from '../../core/members/belief.ts'
import type { Outgoing } from '../../core/protocol.ts'
import { membersWhere } from '../parts/members-where.ts'
import { failBroadcast, heartbeatMessage, MEET, PING } from './messages.ts'
import {
  CALLED,
  type FailureReport,
  isListed,
  isServing,
  listedPeers,
  type RedisEnv,
  type RedisState,
  TO_MEET,
} from './state.ts'

const CRON_RUNS_PER_ROUND = 10
/** Of this many random members, the one with the oldest pong is pinged. */
const CANDIDATES = 5
/** The minimum handshake timeout. */
const MIN_HANDSHAKE_MS = 1000

/** Returns the ticks between two cron runs. */
export function cronTicks({ params }: RedisEnv): number {
  return Math.max(1, Math.floor(params.ticksPerRound / CRON_RUNS_PER_ROUND))
}

/**
 * Pings members that have been silent for half the timeout, and flags PFAIL those whose ping has timed out.
 */
export function clusterCron(state: RedisState, env: RedisEnv): Outgoing[] {
  const met = membersWhere(state.met.length, (member) => state.met[member] !== 0)
  return met.flatMap((member) => checkLink(state, member, env))
}

/** Sends the round's random ping. */
export function pingRandomNode(state: RedisState, env: RedisEnv): Outgoing[] {
  const { answeredMs, pingedMs } = state
  const candidates = pickSome(listedPeers(state, env.self), CANDIDATES, env.rng('ping')).filter(
    (member) => pingedMs[member] === ABSENT,
  )
  const [first, ...others] = candidates
  if (first === undefined) return []
  const since = (member: number): number => answeredMs[member] as number
  return [
    ping(
      state,
      others.reduce((best, member) => (since(member) < since(best) ? member : best), first),
      env,
    ),
  ]
}

function checkLink(state: RedisState, member: number, env: RedisEnv): Outgoing[] {
  const { linkedMs, pingedMs, answeredMs, heardMs, beliefs } = state
  const { nodeTimeoutMs } = env.params
  const sinceMs = (times: Float64Array): number => env.clockMs - (times[member] as number)
  if (linkedMs[member] === ABSENT) {
    linkedMs[member] = env.clockMs
    return [ping(state, member, env)]
  }
  if (pingedMs[member] === ABSENT)
    return sinceMs(answeredMs) > nodeTimeoutMs / 2 ? [ping(state, member, env)] : []
  if (!isListed(state, member)) {
    if (sinceMs(pingedMs) > Math.max(nodeTimeoutMs, MIN_HANDSHAKE_MS)) forgetAddress(state, member)
    return []
  }
  const silentMs = Math.min(sinceMs(pingedMs), sinceMs(heardMs))
  if (silentMs > nodeTimeoutMs && beliefs[member] === LIVE) beliefs[member] = SUSPECT
  // Only a pong clears a flag. TCP would resend a lost ping or break the link, but here the member's own pings would
  // hide the loss for good.
  const isPingLost = beliefs[member] !== LIVE && sinceMs(pingedMs) > nodeTimeoutMs
  // An unresponsive link is reopened, and the new one starts with a ping.
  if ((silentMs > nodeTimeoutMs / 2 || isPingLost) && sinceMs(linkedMs) > nodeTimeoutMs)
    linkedMs[member] = ABSENT
  return []
}

/**
 * Records traffic from a member. Links break with the process and Redis retries them on every cron run, so a
 * member that reappears after a long unanswered ping gets a new link.
 */
export function recordTraffic(
  { heardMs, pingedMs, linkedMs }: RedisState,
  member: number,
  env: RedisEnv,
): void {
  const pinged = pingedMs[member] as number
  const silentMs = env.clockMs - Math.max(pinged, heardMs[member] as number)
  if (pinged !== ABSENT && silentMs > env.params.nodeTimeoutMs / 2) linkedMs[member] = ABSENT
  heardMs[member] = env.clockMs
}

function ping(state: RedisState, member: number, env: RedisEnv): Outgoing {
  if (state.pingedMs[member] === ABSENT) state.pingedMs[member] = env.clockMs
  const kind = state.met[member] === TO_MEET ? MEET : PING
  state.met[member] = CALLED
  return heartbeatMessage(state, member, kind, env)
}

function forgetAddress({ met, linkedMs, pingedMs }: RedisState, member: number): void {
  met[member] = 0
  linkedMs[member] = ABSENT
  pingedMs[member] = ABSENT
}

/** Failure reports stay valid, and a FAIL flag stays set, for this many node timeouts. */
const TIMEOUTS = 2

/** Adds or withdraws a failure report. Returns the FAIL broadcast if it completes a majority. */
export function applyFailureReport(
  state: RedisState,
  member: number,
  by: number,
  fails: boolean,
  env: RedisEnv,
): Outgoing[] {
  const reports = (state.reports[member] as FailureReport[]).filter(
    (report) => report.by !== by && isFresh(report.heardMs, env),
  )
  if (fails) reports.push({ by, heardMs: env.clockMs })
  state.reports[member] = reports
  state.notes[0][member] = reports.length
  return fails ? markFailingIfNeeded(state, member, env) : []
}

/** Flags a member FAIL. */
export function markFailing({ beliefs, failedMs }: RedisState, member: number, { clockMs }: RedisEnv): void {
  beliefs[member] = DEAD
  failedMs[member] = clockMs
}

/**
 * Clears the flags of a member that has answered. A FAIL on a master with slots stays until the others have
 * had time to act on it.
 */
export function clearFailureIfNeeded(state: RedisState, member: number, env: RedisEnv): void {
  const { beliefs, failedMs } = state
  const stands =
    beliefs[member] === DEAD && isServing(state, member) && isFresh(failedMs[member] as number, env)
  if (!stands) beliefs[member] = LIVE
}

/** How many masters must flag a member PFAIL before it is FAIL. */
export function quorumOf(masters: number): number {
  return Math.floor(masters / 2) + 1
}

/** Flags a PFAIL member FAIL and broadcasts that, if a majority of masters agree. */
function markFailingIfNeeded(state: RedisState, member: number, env: RedisEnv): Outgoing[] {
  if (state.beliefs[member] !== SUSPECT) return []
  const masters = listedPeers(state, env.self).filter((other) => isServing(state, other)).length + 1
  const votes = (state.notes[0][member] as number) + 1
  if (votes < quorumOf(masters)) return []
  markFailing(state, member, env)
  return failBroadcast(state, member, env)
}

function isFresh(sinceMs: number, { clockMs, params }: RedisEnv): boolean {
  return clockMs - sinceMs <= TIMEOUTS * params.nodeTimeoutMs
}
