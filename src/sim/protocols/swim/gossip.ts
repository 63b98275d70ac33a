/** Dedicated gossip: sends queued updates to a few random members, several times per protocol period. */

import type { Env, Outgoing } from '../../core/protocol.ts'
import { durationTicks } from '../../core/time/clock.ts'
import { at } from './by-member.ts'
import { isAliveOrSuspect, pickRandomMembers, type StatusFilter } from './member-list.ts'
import { GOSSIP, NO_MESSAGES, withPiggyback } from './messages.ts'
import type { SwimSettings } from './settings.ts'
import { STATUS_DEAD, type SwimState } from './state.ts'

/** Gossips to up to `count` members, stopping when the queue is empty. */
export function gossip(
  state: SwimState,
  count: number,
  settings: SwimSettings,
  env: Env,
): readonly Outgoing[] {
  if (state.queue.updates.length === 0) return NO_MESSAGES
  const outgoing: Outgoing[] = []
  for (const to of pickRandomMembers(state, count, 'gossip', gossipTargets(state, settings, env), env)) {
    if (state.queue.updates.length === 0) break
    outgoing.push(withPiggyback(state, to, GOSSIP, {}, settings))
  }
  return outgoing
}

/** Returns the first tick at or after `first` of a ticker that fires at `tick` and then every `interval`. */
export function nextTickerTick(tick: number, interval: number, first: number): number {
  return tick >= first ? tick : tick + Math.ceil((first - tick) / interval) * interval
}

/** The recently dead also receive gossip, so that a false positive can be refuted. */
function gossipTargets(
  { changedTicks }: SwimState,
  { gossipToDeadMs }: SwimSettings,
  env: Env,
): StatusFilter {
  const maxTicks = durationTicks(gossipToDeadMs, env)
  return (status, member) =>
    isAliveOrSuspect(status) || (status === STATUS_DEAD && env.tick - at(changedTicks, member) <= maxTicks)
}
