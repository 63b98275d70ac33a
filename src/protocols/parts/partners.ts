import { LIVE, REMOVED, UNKNOWN } from '../../core/belief.ts'
import { pickPlaces, pickSome } from '../../core/dice.ts'
import type { Env } from '../../core/protocol.ts'

/** Whom a node may gossip to: the members that it believes live, and the seeds that are not in its list. */
export function callable(beliefs: Uint8Array, { self, seeds }: Env): number[] {
  // Room for all at once: this is asked in every round, and a list that grows is copied again and again.
  const candidates = new Array<number>(beliefs.length)
  let count = 0
  for (let member = 0; member < beliefs.length; member++) {
    const belief = beliefs[member]
    // A seed that was never heard of, or was removed, is called like a live member: two halves that grew around a seed
    // each must meet, and so must two that were parted until they forgot each other.
    const isListed = belief !== UNKNOWN && belief !== REMOVED
    if (belief === LIVE ? member !== self : !isListed && seeds.includes(member)) candidates[count++] = member
  }
  candidates.length = count
  return candidates
}

/** Chooses some of those that a node may gossip to; one of its seeds when there are none. */
export function pickPartners(candidates: readonly number[], count: number, env: Env): readonly number[] {
  return candidates.length === 0
    ? pickSome(env.seeds, 1, env.dice('seed'))
    : pickSome(candidates, count, env.dice('target'))
}

/** The same for a node that believes everyone live, and so has to look for nobody. */
export function pickOthers(count: number, env: Env): readonly number[] {
  const places = pickPlaces(env.nodes - 1, count, env.dice('target'))
  for (let at = 0; at < places.length; at++)
    if ((places[at] as number) >= env.self) places[at] = (places[at] as number) + 1
  return places
}
