/** In how many workers a crowd runs. What becomes of it is the same in any number. */
import { planOf } from '../../core/plan.ts'
import type { Action, Scenario } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import { isKnown } from '../../fleet/lean/lean.ts'

export const MOST_SHARDS = 4

/**
 * What suits a machine with so many cores, of which one is left to the page. Only SWIM has more to do than to send: whole
 * lists take as long to get to another worker as to be merged, and take more memory (`npm run bench -- --only crowd-shards`).
 */
export function suggestShards({ protocol }: Pick<Scenario, 'protocol'>, cores: number): number {
  return protocol === 'swim' ? Math.max(1, Math.min(MOST_SHARDS, cores - 1)) : 1
}

/**
 * The first action for which all nodes must run in one worker; null when there is none. What no lean fleet knows is run by
 * the whole one. And a garbled timestamp comes in between the others of its member, whose numbers then change in all lists at once.
 */
export function unsharded(scenario: Scenario): Action | null {
  const isNumbered = scenario.protocol === 'timestamps'
  const { spans } = planOf(scenario, FAULTS)
  return (
    spans.find((span) => !isKnown(span) || (isNumbered && span.fault.question === 'content'))?.action ?? null
  )
}

/** In how many a scenario can run, of those that are wanted. */
export function shardsFor(scenario: Scenario, wanted: number): number {
  return unsharded(scenario) === null ? Math.min(wanted, scenario.nodes) : 1
}
