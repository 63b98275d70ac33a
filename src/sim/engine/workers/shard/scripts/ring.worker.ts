/** Shard worker entry point with only the ring protocol. */
import { ring } from '../../../../protocols/ring.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(ring))
