/** Promotes PFAIL to FAIL once a majority of masters report a member as failing. */
import { DEAD, LIVE, SUSPECT } from '../../core/belief.ts'
import type { Outgoing } from '../../core/protocol.ts'
import { type FailureReport, isServing, listedPeers, type RedisEnv, type RedisState } from './state.ts'
import { failBroadcast } from './wire.ts'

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

/** Flags a PFAIL member FAIL and broadcasts that, if a majority of masters agree. */
function markFailingIfNeeded(state: RedisState, member: number, env: RedisEnv): Outgoing[] {
  if (state.beliefs[member] !== SUSPECT) return []
  const masters = listedPeers(state, env.self).filter((other) => isServing(state, other)).length + 1
  const votes = (state.notes[0][member] as number) + 1
  if (votes < Math.floor(masters / 2) + 1) return []
  markFailing(state, member, env)
  return failBroadcast(state, member, env)
}

function isFresh(sinceMs: number, { clockMs, params }: RedisEnv): boolean {
  return clockMs - sinceMs <= TIMEOUTS * params.nodeTimeoutMs
}
