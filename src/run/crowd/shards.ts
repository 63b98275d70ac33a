/** Chooses the number of workers for a large cluster. The result of a run does not depend on it. */
import { planOf } from '../../core/plan.ts'
import type { Action, Scenario } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import { isKnown } from '../../fleet/lean/lean.ts'

export const MOST_SHARDS = 4

/**
 * Suggests a worker count, leaving one core for the page. Only SWIM gains: full member lists take as long to
 * transfer as to merge, and need more memory (`npm run bench -- --only crowd-shards`).
 */
export function suggestShards({ protocol }: Pick<Scenario, 'protocol'>, cores: number): number {
  return protocol === 'swim' ? Math.max(1, Math.min(MOST_SHARDS, cores - 1)) : 1
}

/**
 * Returns the first action that requires a single worker, or null. That is a fault which the fast engine does
 * not support, or a corrupted timestamp, which renumbers its member's stamps in all lists at once.
 */
export function unsharded(scenario: Scenario): Action | null {
  const isNumbered = scenario.protocol === 'timestamps'
  const { activeFaults } = planOf(scenario, FAULTS)
  return (
    activeFaults.find((span) => !isKnown(span) || (isNumbered && span.fault.question === 'content'))
      ?.action ?? null
  )
}

/** Returns how many of the requested workers a scenario can use. */
export function shardsFor(scenario: Scenario, wanted: number): number {
  return unsharded(scenario) === null ? Math.min(wanted, scenario.nodes) : 1
}
