/** Sets up an engine for thousands of nodes, using protocol variants with compact member lists. */
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import { createCompactSwim } from '../../protocols/compact/swim.ts'
import { swim } from '../../protocols/swim.ts'
import { timestamps } from '../../protocols/timestamps.ts'
import {
  createFastEngine,
  type FastEngine,
  type FastEngineOptions,
  supportsFastEngine,
} from '../lean/lean.ts'
import { createLocalEngine } from '../local.ts'
import type { EngineRegistry } from '../registry.ts'
import { compactTimestamps } from './compact.ts'

/** Whether the protocol has a compact variant for thousands of nodes. */
export function hasCompactVariant(protocol: string): boolean {
  return protocol === timestamps.name || protocol === swim.name
}

/** Creates a single-threaded engine without a trace, with compact lists where the protocol has them. */
export function createCrowdEngine(
  scenario: Scenario,
  registry: EngineRegistry,
  onSend?: FastEngineOptions['overhear'],
): FastEngine {
  let engine: FastEngine | null = null
  const compact = compactVariantOf(scenario, () => engine?.bodies() ?? [])
  const protocols = compact ? [compact.protocol] : registry.protocols
  const options = { scenario, registry: { ...registry, protocols }, overhear: onSend }
  engine = supportsFastEngine(scenario, registry)
    ? createFastEngine(options)
    : createLocalEngine({ ...options, records: false })
  return engine
}

/**
 * Returns the compact variant of the scenario's protocol; null if there is none or a script would have to
 * read its lists.
 */
export function compactVariantOf(scenario: Scenario, inFlight: () => Iterable<unknown>, range?: NodeRange) {
  if (scenario.code !== undefined) return null
  if (scenario.protocol === timestamps.name) return compactTimestamps(scenario, inFlight, range)
  return scenario.protocol === swim.name
    ? { protocol: createCompactSwim(scenario.nodes, range), shipping: undefined }
    : null
}
