import { allToAll } from '../../../protocols/all-to-all.ts'
import { hostShard, knowing } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, knowing(allToAll))
