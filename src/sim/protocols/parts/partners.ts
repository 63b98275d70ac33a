/** Chooses gossip partners. */

import { withChosenPartner } from '../../core/actions/chosen-calls.ts'
import { pickIndexes, pickSome } from '../../core/math/rng.ts'
import { neighboursOf } from '../../core/network/topology.ts'
import type { Env } from '../../core/protocol.ts'

/** Picks `count` of the candidates, or one seed if there are none. */
export function pickPartners(candidates: readonly number[], count: number, env: Env): readonly number[] {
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
