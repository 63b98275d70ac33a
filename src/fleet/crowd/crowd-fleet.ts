import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import { createCompactSwim } from '../../protocols/compact/swim.ts'
import { swim } from '../../protocols/swim.ts'
import { timestamps } from '../../protocols/timestamps.ts'
import { createLeanFleet, isLean, type LeanFleet, type LeanOptions } from '../lean/lean.ts'
import { createLocalFleet } from '../local.ts'
import type { FleetRegistry } from '../registry.ts'
import { compactTimestamps } from './compact.ts'

/** Whether there are lists for thousands of nodes of a protocol. */
export function fitsCrowd(protocol: string): boolean {
  return protocol === timestamps.name || protocol === swim.name
}

/** The fleet on one thread, without a trace, and with lists that fit where there are very many. */
export function createCrowdFleet(
  scenario: Scenario,
  registry: FleetRegistry,
  overhear?: LeanOptions['overhear'],
): LeanFleet {
  let fleet: LeanFleet | null = null
  const compact = compactOf(scenario, () => fleet?.bodies() ?? [])
  const protocols = compact ? [compact.protocol] : registry.protocols
  const options = { scenario, registry: { ...registry, protocols }, overhear }
  fleet = isLean(scenario, registry)
    ? createLeanFleet(options)
    : createLocalFleet({ ...options, records: false })
  return fleet
}

/** The scenario's protocol with small lists; null where there is none, or where a text would have to read them. */
export function compactOf(scenario: Scenario, underWay: () => Iterable<unknown>, range?: NodeRange) {
  if (scenario.code !== undefined) return null
  if (scenario.protocol === timestamps.name) return compactTimestamps(scenario, underWay, range)
  return scenario.protocol === swim.name
    ? { protocol: createCompactSwim(scenario.nodes, range), shipping: undefined }
    : null
}
