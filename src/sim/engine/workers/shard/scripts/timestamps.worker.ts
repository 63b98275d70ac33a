/** Shard worker entry point with only the timestamps protocol. */
import { timestamps } from '../../../../protocols/timestamps.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(timestamps))
