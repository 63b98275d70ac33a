/** With `stagger`, each node begins its rounds at a tick of its own. */

import { createRng } from '../math/rng.ts'
import type { ScenarioParams } from '../parameters/cluster-parameters.ts'

/** Returns the tick within a round at which the node's own round begins. */
export function roundPhaseOf(
  { params, seed }: { readonly params: ScenarioParams; readonly seed: number },
  node: number,
): number {
  return params.stagger ? createRng(seed, node, 0, 'phase').below(params.ticksPerRound) : 0
}
