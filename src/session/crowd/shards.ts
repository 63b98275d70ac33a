/** Chooses the number of workers for a large cluster. The result of a run does not depend on it. */

import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { scheduleOf } from '../../sim/core/schedule.ts'
import { isFastEngineFault } from '../../sim/engine/fast/fast-engine.ts'
import { FAULTS } from '../../sim/faults/registry.ts'

export const MAX_SHARDS = 4

/**
 * Suggests a worker count, leaving one core for the page. Only SWIM gains: full member lists take as long to
 * transfer as to merge, and need more memory (`npm run bench -- --only crowd-shards`).
 */
export function suggestShards({ protocol }: Pick<Scenario, 'protocol'>, cores: number): number {
  return protocol === 'swim' ? Math.max(1, Math.min(MAX_SHARDS, cores - 1)) : 1
}

/**
 * Returns the first action that requires a single worker, or null. That is a fault which the fast engine does
 * not support, or a corrupted timestamp, which renumbers its member's stamps in all lists at once.
 */
export function firstUnshardableAction(scenario: Scenario): Action | null {
  const isNumbered = scenario.protocol === 'timestamps'
  const { activeFaults } = scheduleOf(scenario, FAULTS)
  return (
    activeFaults.find(
      (activeFault) =>
        !isFastEngineFault(activeFault) || (isNumbered && activeFault.fault.question === 'content'),
    )?.action ?? null
  )
}

/** Returns how many of the requested workers a scenario can use. */
export function shardsFor(scenario: Scenario, wanted: number): number {
  return firstUnshardableAction(scenario) === null ? Math.min(wanted, scenario.nodes) : 1
}
