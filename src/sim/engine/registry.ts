/** The protocols, faults and script compiler available to a single-threaded engine. */

import { MAXIMUM_MEMBERS } from '../core/records/event.ts'
import type { Registry } from '../core/scenario.ts'
import { FAULTS } from '../faults/registry.ts'
import { PROTOCOLS } from '../protocols/registry.ts'
import { compileProtocol } from '../script/compile-protocol.ts'
import type { MemoryBudget } from './memory-budget.ts'

/** What an engine can run. */
export interface EngineRegistry extends Registry {
  readonly protocols: typeof PROTOCOLS
  /**
   * Compiles a script into a protocol, on top of the protocol that it implements or modifies. Without it,
   * scripts cannot run.
   */
  readonly compile?: typeof compileProtocol
  /** The memory for the messages of a user's code. Defaults to what this thread has. */
  readonly budget?: MemoryBudget
}

/** The registry for the traced engine on one thread. */
export const LOCAL_REGISTRY: EngineRegistry = {
  protocols: PROTOCOLS,
  faults: FAULTS,
  maximumNodes: 4096,
  compile: compileProtocol,
}

/** The registry for large clusters, with as many nodes as a trace event can address. */
export const LARGE_CLUSTER_REGISTRY: EngineRegistry = { ...LOCAL_REGISTRY, maximumNodes: MAXIMUM_MEMBERS }
