/** Chooses gossip partners. */

import { LIVE, REMOVED, UNKNOWN } from '../../core/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { pickIndexes, pickSome } from '../../core/rng.ts'

/** Returns the possible gossip partners: the members believed live, and the seeds that are not listed. */
export function gossipCandidates(beliefs: Uint8Array, { self, seeds }: Env): number[] {
  // Preallocated, because this runs every round and a growing array is copied repeatedly.
  const candidates = new Array<number>(beliefs.length)
  let count = 0
  for (let member = 0; member < beliefs.length; member++) {
    const belief = beliefs[member]
    // An unknown or removed seed is still called. Otherwise two groups that formed around different seeds, or
    // that were partitioned until they forgot each other, would never meet.
    const isListed = belief !== UNKNOWN && belief !== REMOVED
    if (belief === LIVE ? member !== self : !isListed && seeds.includes(member)) candidates[count++] = member
  }
  candidates.length = count
  return candidates
}

/** Picks `count` of the candidates, or one seed if there are none. */
export function pickPartners(candidates: readonly number[], count: number, env: Env): readonly number[] {
  return candidates.length === 0
    ? pickSome(env.seeds, 1, env.rng('seed'))
    : pickSome(candidates, count, env.rng('target'))
}

/** Fast path of `pickPartners` for a node that believes everyone live. */
export function pickAnyPartners(count: number, env: Env): readonly number[] {
  const indexes = pickIndexes(env.nodes - 1, count, env.rng('target'))
  for (let at = 0; at < indexes.length; at++)
    if ((indexes[at] as number) >= env.self) indexes[at] = (indexes[at] as number) + 1
  return indexes
}
