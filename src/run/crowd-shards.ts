/** In how many workers a crowd runs. What becomes of it is the same in any number. */
import type { Scenario } from '../core/scenario.ts'
import { FAULTS } from '../faults/registry.ts'
import { isLean } from '../fleet/lean.ts'

export const MOST_SHARDS = 4

/**
 * What suits a machine with so many cores, of which one is left to the page. Only SWIM has more to do than to send: whole
 * lists take as long to get to another worker as to be merged, and twice the memory (`npm run bench -- --only crowd-shards`).
 */
export function suggestShards({ protocol }: Pick<Scenario, 'protocol'>, cores: number): number {
  return protocol === 'swim' ? Math.max(1, Math.min(MOST_SHARDS, cores - 1)) : 1
}

/** In how many a scenario can run of those that are wanted: what no lean fleet knows is run by the whole one, in one thread. */
export function shardsFor(scenario: Scenario, wanted: number): number {
  return isLean(scenario, { faults: FAULTS }) ? Math.min(wanted, scenario.nodes) : 1
}
