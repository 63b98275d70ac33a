/** How doubt becomes a verdict: the reports of others are counted, and most masters decide. */
import { DEAD, LIVE, SUSPECT } from '../../core/belief.ts'
import type { Outgoing } from '../../core/protocol.ts'
import { type FailureReport, isServing, listed, type RedisEnv, type RedisState } from './state.ts'
import { verdict } from './wire.ts'

/** Reports count, and verdicts stand, for so many time-outs. */
const TIMEOUTS = 2

/** Somebody says whether a member fails; the answer is the verdict, where that makes one. */
export function hearReport(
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
  return fails ? decide(state, member, env) : []
}

/** Takes a member for failed. */
export function condemn({ beliefs, failedMs }: RedisState, member: number, { clockMs }: RedisEnv): void {
  beliefs[member] = DEAD
  failedMs[member] = clockMs
}

/**
 * A member has answered: doubt ends at once, and so does a verdict on one that serves no slots yet; another only when the
 * others had the time to act on it.
 */
export function acquit(state: RedisState, member: number, env: RedisEnv): void {
  const { beliefs, failedMs } = state
  const stands =
    beliefs[member] === DEAD && isServing(state, member) && isFresh(failedMs[member] as number, env)
  if (!stands) beliefs[member] = LIVE
}

/** Whoever doubts a member itself, and knows that most do, condemns it and tells everyone. */
function decide(state: RedisState, member: number, env: RedisEnv): Outgoing[] {
  if (state.beliefs[member] !== SUSPECT) return []
  const masters = listed(state, env.self).filter((other) => isServing(state, other)).length + 1
  const votes = (state.notes[0][member] as number) + 1
  if (votes < Math.floor(masters / 2) + 1) return []
  condemn(state, member, env)
  return verdict(state, member, env)
}

function isFresh(sinceMs: number, { clockMs, params }: RedisEnv): boolean {
  return clockMs - sinceMs <= TIMEOUTS * params.nodeTimeoutMs
}
