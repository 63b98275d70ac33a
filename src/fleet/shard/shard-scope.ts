/** A worker that is one shard: a single node, or many. */
import '../thread/bare-thread.ts'
import type { Protocol } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import type { FromShard, Thread, ToShard } from '../thread/wire.ts'
import type { ShardRegistry } from './shard.ts'
import { runShard } from './shard-thread.ts'

/** Makes this worker a shard, which runs what this registry holds for its scenario. */
export function hostShard(
  thread: Thread<ToShard, FromShard>,
  registryFor: (scenario: Scenario) => ShardRegistry | Promise<ShardRegistry>,
): void {
  runShard(thread, registryFor)
  // A rejection in a worker raises no event outside of it, so the shard reports its own.
  addEventListener('unhandledrejection', (event) => {
    thread.postMessage({ type: 'rejected', message: String(event.reason) }, [])
  })
}

/** What there is to run where all nodes live by one protocol. */
// biome-ignore lint/suspicious/noExplicitAny: each protocol has a state of its own, and nobody else looks inside.
export function knowing(protocol: Protocol<any>): () => ShardRegistry {
  return () => ({ protocols: [protocol], faults: FAULTS })
}
