/** Whom a gossiping node may call. The protocols draw from these members, and the page offers them. */
import { LIVE, REMOVED, UNKNOWN } from '../members/belief.ts'
import type { Env } from '../protocol.ts'

/** Returns the possible gossip partners: the members believed live, and the seeds that are not listed. */
export function gossipCandidates(
  beliefs: Uint8Array,
  { self, seeds }: Pick<Env, 'self' | 'seeds'>,
): number[] {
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
