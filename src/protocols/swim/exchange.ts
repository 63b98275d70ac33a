/** Push-pull: two members exchange their whole lists. So one joins, and so what gossip has missed is mended. */
import { pickSome } from '../../core/dice.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { firstIncarnation } from './begin.ts'
import { at } from './by-member.ts'
import { entriesFor, type List, listOf } from './list.ts'
import { hasHeardOf } from './namesakes.ts'
import { hear } from './news.ts'
import { isThere, pickOthers } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import { ALIVE, type SwimState } from './state.ts'
import { accusationOf } from './update.ts'
import { ANYWHERE, byStream, listTo, NOTHING, PUSH_PULL, PUSH_PULL_REPLY, type SwimBody } from './wire.ts'

/**
 * Calls one of the seeds that the member has never heard of, so that two halves that grew around a seed each must meet.
 * In the paper's dialect a member that knows of nobody alive calls any seed; in memberlist nobody joins again by himself.
 */
export function join(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { seeds } = env
  const strangers: number[] = []
  for (const seed of seeds) if (!hasHeardOf(state, seed, env)) strangers.push(seed)
  const rejoins = settings.dialect === 'paper' && isAlone(state, env)
  const candidates = strangers.length > 0 ? strangers : rejoins ? seeds : strangers
  const [seed] = candidates.length > 0 ? pickSome(candidates, 1, env.dice('seed')) : candidates
  return seed === undefined ? NOTHING : [callAt(state, seed, ANYWHERE, settings, env)]
}

function isAlone({ order, statuses }: SwimState, { self }: Env): boolean {
  for (let place = 0; place < order.length; place++) {
    const member = order.at(place) as number
    if (member !== self && isThere(at(statuses, member))) return false
  }
  return true
}

/** Calls somebody who is believed alive. */
export function pushPull(state: SwimState, settings: SwimSettings, env: Env): Outgoing[] {
  return pickOthers(state, 1, 'push-pull', (status) => status === ALIVE, env).map((to) =>
    callAt(state, to, at(state.addresses, to), settings, env),
  )
}

/** Answers with one's own list, as it was before the other's is merged. */
export function answer(state: SwimState, to: number, settings: SwimSettings, env: Env): Outgoing {
  return listFor(state, to, PUSH_PULL_REPLY, {}, settings, env)
}

/**
 * Merges the list of another. Whom the other takes for dead one only suspects, so that it may defend itself; who left is
 * believed.
 */
export function merge(state: SwimState, list: List, settings: SwimSettings, env: Env): void {
  for (const entry of entriesFor(list, state)) {
    const { word, member, incarnation, from } = entry
    const isHearsay = word !== 'alive' && from !== member
    hear(state, isHearsay ? accusationOf('suspect', member, incarnation, env.self) : entry, settings, env)
  }
}

/** Asks whoever is at an address for its list, and sends one's own. */
export function callAt(
  state: SwimState,
  to: number,
  address: number,
  settings: SwimSettings,
  env: Env,
): Outgoing {
  return listFor(state, to, PUSH_PULL, { address }, settings, env)
}

/** Whole lists do not fit a datagram; memberlist sends them by streams. */
function listFor(
  state: SwimState,
  to: number,
  kind: number,
  fields: Partial<SwimBody>,
  settings: SwimSettings,
  env: Env,
): Outgoing {
  const list = listTo(state, to, kind, fields, listOf(state, firstIncarnation(settings), env), settings)
  return settings.dialect === 'paper' ? list : byStream(list)
}
