/** Shard worker entry point with only the rumour protocol. */
import { rumour } from '../../../../protocols/rumour.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(rumour))
