/** Shard worker entry point with only the phi accrual protocol. */
import { phi } from '../../../protocols/phi.ts'
import { hostShard, knowing } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, knowing(phi))
