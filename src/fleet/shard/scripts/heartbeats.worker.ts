/** Shard worker entry point with only the heartbeats protocol. */
import { heartbeats } from '../../../protocols/heartbeats.ts'
import { hostShard, knowing } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, knowing(heartbeats))
