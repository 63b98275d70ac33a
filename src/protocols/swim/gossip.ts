/** Gossip apart from probing: what is to be passed on goes to a few at random, several times a period. */
import type { Env, Outgoing } from '../../core/protocol.ts'
import { ticksOf } from '../../core/timer.ts'
import { at } from './by-member.ts'
import { type Fits, isThere, pickOthers } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { BURIED, type SwimState } from './state.ts'
import { GOSSIP, laden, NOTHING } from './wire.ts'

/** Gossips to so many, until there is nothing left to say. */
export function gossip(
  state: SwimState,
  count: number,
  settings: SwimSettings,
  env: Env,
): readonly Outgoing[] {
  if (state.queue.news.length === 0) return NOTHING
  const outgoing: Outgoing[] = []
  for (const to of pickOthers(state, count, 'gossip', listensTo(state, settings, env), env)) {
    if (state.queue.news.length === 0) break
    outgoing.push(laden(state, to, GOSSIP, {}, settings))
  }
  return outgoing
}

/** When a ticker strikes from `first` on that struck, or will strike, at `tick`. */
export function strikeFrom(tick: number, interval: number, first: number): number {
  return tick >= first ? tick : tick + Math.ceil((first - tick) / interval) * interval
}

/** The dead hear gossip for a while too: who is not really dead learns so that it must defend itself. */
function listensTo({ changedTicks }: SwimState, { gossipToDeadMs }: SwimSettings, env: Env): Fits {
  const mostTicks = ticksOf(gossipToDeadMs, env)
  return (status, member) =>
    isThere(status) || (status === BURIED && env.tick - at(changedTicks, member) <= mostTicks)
}
