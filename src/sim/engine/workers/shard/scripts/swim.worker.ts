/** Shard worker entry point with only the SWIM protocol. */
import { swim } from '../../../../protocols/swim.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(swim))
