/** Shard worker entry point with only the phi accrual protocol. */
import { phi } from '../../../../protocols/phi.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(phi))
