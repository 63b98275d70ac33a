/** Chooses gossip partners. */

import { withChosenPartner } from '../../core/actions/chosen-calls.ts'
import { pickIndexes, pickSome } from '../../core/math/rng.ts'
import { LIVE } from '../../core/members/belief.ts'
import { neighboursOf } from '../../core/network/topology.ts'
import type { Env } from '../../core/protocol.ts'

/** What the choice of partners reads of a node's state. */
export interface Caller {
  readonly beliefs: Uint8Array
  /** The node is joining until its monotonic clock reads more than this. From then on, a call to an unlisted seed is a retry. */
  readonly joinEndMs: number
}

/** The RNG purpose of the live members that are called in addition to retried seeds. */
export const EXTRA_PARTNER = 'partner'

/**
 * Picks `count` of the candidates, and another live member for each seed among them that is only retried. If a retry
 * took the place of the gossip, a few survivors would mostly call dead seeds, and time each other out.
 */
export function pickPartners(
  { beliefs, joinEndMs }: Caller,
  candidates: readonly number[],
  count: number,
  env: Env,
): readonly number[] {
  const drawn = drawPartners(candidates, count, env)
  const retries = drawn.filter((member) => beliefs[member] !== LIVE).length
  if (retries === 0 || env.monotonicMs <= joinEndMs || env.hasOnlyChosenCalls?.()) return drawn
  const others = candidates.filter((member) => beliefs[member] === LIVE && !drawn.includes(member))
  return [...drawn, ...pickSome(others, retries, env.rng(EXTRA_PARTNER))]
}

/** Draws `count` of the candidates, or one seed if there are none. */
function drawPartners(candidates: readonly number[], count: number, env: Env): readonly number[] {
  const isAlone = candidates.length === 0
  const pool = isAlone ? env.seeds : candidates
  const picked = isAlone ? pickSome(pool, 1, env.rng('seed')) : pickSome(pool, count, env.rng('target'))
  return withChosenPartner(picked, env, (partner) => pool.includes(partner))
}

/**
 * Picks `count` of the node's neighbours in the topology, or all if it has fewer, whatever it believes about
 * them. On the full graph this equals `pickPartners` for a node that believes everyone live.
 */
export function pickNeighbours(count: number, env: Env, purpose = 'target'): readonly number[] {
  const { topology, self } = env
  const picked = pickIndexes(topology.degree(self), count, env.rng(purpose))
  for (let at = 0; at < picked.length; at++) picked[at] = topology.neighbour(self, picked[at] as number)
  return withChosenPartner(picked, env, (partner) => neighboursOf(topology, self).includes(partner))
}
