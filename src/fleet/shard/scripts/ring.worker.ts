import { ring } from '../../../protocols/ring.ts'
import { hostShard, knowing } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, knowing(ring))
