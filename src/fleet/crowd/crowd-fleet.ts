/** Sets up an engine for thousands of nodes, using protocol variants with compact member lists. */
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import { createCompactSwim } from '../../protocols/compact/swim.ts'
import { swim } from '../../protocols/swim.ts'
import { timestamps } from '../../protocols/timestamps.ts'
import { createLeanFleet, isLean, type LeanFleet, type LeanOptions } from '../lean/lean.ts'
import { createLocalFleet } from '../local.ts'
import type { FleetRegistry } from '../registry.ts'
import { compactTimestamps } from './compact.ts'

/** Whether the protocol has a compact variant for thousands of nodes. */
export function fitsCrowd(protocol: string): boolean {
  return protocol === timestamps.name || protocol === swim.name
}

/** Creates a single-threaded engine without a trace, with compact lists where the protocol has them. */
export function createCrowdFleet(
  scenario: Scenario,
  registry: FleetRegistry,
  onSend?: LeanOptions['overhear'],
): LeanFleet {
  let fleet: LeanFleet | null = null
  const compact = compactOf(scenario, () => fleet?.bodies() ?? [])
  const protocols = compact ? [compact.protocol] : registry.protocols
  const options = { scenario, registry: { ...registry, protocols }, overhear: onSend }
  fleet = isLean(scenario, registry)
    ? createLeanFleet(options)
    : createLocalFleet({ ...options, records: false })
  return fleet
}

/**
 * Returns the compact variant of the scenario's protocol; null if there is none or a script would have to
 * read its lists.
 */
export function compactOf(scenario: Scenario, inFlight: () => Iterable<unknown>, range?: NodeRange) {
  if (scenario.code !== undefined) return null
  if (scenario.protocol === timestamps.name) return compactTimestamps(scenario, inFlight, range)
  return scenario.protocol === swim.name
    ? { protocol: createCompactSwim(scenario.nodes, range), shipping: undefined }
    : null
}
