import { heartbeats } from '../../../protocols/heartbeats.ts'
import { hostShard, knowing } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, knowing(heartbeats))
