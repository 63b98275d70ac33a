/** The start-up code shared by all shard worker entry points in the browser. */
import '../sandbox.ts'
import type { Protocol } from '../../../core/protocol.ts'
import type { Scenario } from '../../../core/scenario.ts'
import { FAULTS } from '../../../faults/registry.ts'
import type { ShardRegistry } from '../../traced/shard.ts'
import type { FromShard, Thread, ToShard } from '../thread-messages.ts'
import { runShard } from './shard-thread.ts'

/** Runs this worker as a shard, with the registry that `registryFor` returns for the scenario. */
export function hostShard(
  thread: Thread<ToShard, FromShard>,
  registryFor: (scenario: Scenario) => ShardRegistry | Promise<ShardRegistry>,
): void {
  runShard(thread, registryFor)
  // An unhandled rejection raises no event outside the worker, so report it explicitly.
  addEventListener('unhandledrejection', (event) => {
    thread.postMessage({ type: 'rejected', message: String(event.reason) }, [])
  })
}

/** Returns a registry provider for a single protocol. */
// biome-ignore lint/suspicious/noExplicitAny: each protocol has its own opaque state.
export function singleProtocolRegistry(protocol: Protocol<any>): () => ShardRegistry {
  return () => ({ protocols: [protocol], faults: FAULTS })
}
