/** Shard worker entry point with only the all-to-all protocol. */
import { allToAll } from '../../../../protocols/all-to-all.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(allToAll))
