/** The protocols, faults and node limit available in the browser. */
import type { Registry } from '../core/scenario.ts'
import { FAULTS } from '../faults/registry.ts'
import { DECLARATIONS, PROTOCOLS } from '../protocols/registry.ts'
import type { EngineRegistry } from './registry.ts'

/** Workers are expensive, so the node count is limited. */
const MAXIMUM_WORKERS = 256

/** Declarations only, for validating scenarios on the page. */
export const PAGE_REGISTRY: Registry = {
  protocols: DECLARATIONS,
  faults: FAULTS,
  maximumNodes: MAXIMUM_WORKERS,
}

/** The implementations that workers run. The script compiler is loaded separately by `withScriptCompiler`. */
export const WORKER_REGISTRY: EngineRegistry = {
  protocols: PROTOCOLS,
  faults: FAULTS,
  maximumNodes: MAXIMUM_WORKERS,
}
