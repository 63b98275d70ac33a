/**
 * CLUSTER FORGET (cluster.c, clusterDelNode and its blacklist): the node that is told strikes a member from its own list and
 * lets nobody's gossip put it back for a minute. It tells nobody. So an operator must say it to every node within that
 * minute, or the others' gossip brings the member back: after 61 s among four masters of redis-server 7.0. CLUSTER MEET does
 * so within a second. The member's own pings never do: of two masters one forgot the other for good.
 */
import { ABSENT, REMOVED } from '../../core/belief.ts'
import type { RedisEnv, RedisState } from './state.ts'

const BAN_MS = 60_000

/** Strikes a member from the list, with all that it has reported. */
export function forget(state: RedisState, member: number, { clockMs }: RedisEnv): void {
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

/** Whether the word of others may not put the member back yet. */
export function isBanned({ forgottenMs }: RedisState, member: number, { clockMs }: RedisEnv): boolean {
  return clockMs - (forgottenMs[member] as number) < BAN_MS
}
