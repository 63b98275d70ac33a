/** The protocols, faults and script compiler available to a single-threaded engine. */
import { tell } from '../code/told.ts'
import { MAXIMUM_MEMBERS } from '../core/event.ts'
import type { Registry } from '../core/scenario.ts'
import { FAULTS } from '../faults/registry.ts'
import { PROTOCOLS } from '../protocols/registry.ts'

/** What an engine can run. */
export interface FleetRegistry extends Registry {
  readonly protocols: typeof PROTOCOLS
  /**
   * Compiles a script into a protocol, on top of the protocol that it implements or modifies. Without it,
   * scripts cannot run.
   */
  readonly compile?: typeof tell
}

/** The registry for the traced engine on one thread. */
export const LOCAL_REGISTRY: FleetRegistry = {
  protocols: PROTOCOLS,
  faults: FAULTS,
  maximumNodes: 4096,
  compile: tell,
}

/** The registry for large clusters, with as many nodes as a trace event can address. */
export const CROWD_REGISTRY: FleetRegistry = { ...LOCAL_REGISTRY, maximumNodes: MAXIMUM_MEMBERS }
