/** Shard worker entry point with only the central monitor protocol. */
import { central } from '../../../../protocols/central.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(central))
