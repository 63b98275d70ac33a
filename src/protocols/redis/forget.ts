/** CLUSTER FORGET. */

import { ABSENT, REMOVED } from '../../core/belief.ts'
import type { RedisEnv, RedisState } from './state.ts'

// CLUSTER FORGET (cluster.c, clusterDelNode and the blacklist) removes a member from one node's list and
// ignores gossip about it for a minute. It is not propagated, so an operator must send it to every node
// within that minute or gossip restores the member: after 61 s among four redis-server 7.0 masters. CLUSTER
// MEET restores it within a second. Its own pings never do: of two masters, one forgot the other for good.

const BLACKLIST_TTL_MS = 60_000

/** Removes a member, with the failure reports by and about it. */
export function forgetNode(state: RedisState, member: number, { clockMs }: RedisEnv): void {
  state.forgottenMs[member] = clockMs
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

/** Whether the member is still blacklisted. */
export function isBlacklisted({ forgottenMs }: RedisState, member: number, { clockMs }: RedisEnv): boolean {
  return clockMs - (forgottenMs[member] as number) < BLACKLIST_TTL_MS
}
