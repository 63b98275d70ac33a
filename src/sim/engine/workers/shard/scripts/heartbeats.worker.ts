/** Shard worker entry point with only the heartbeats protocol. */
import { heartbeats } from '../../../../protocols/heartbeats.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(heartbeats))
