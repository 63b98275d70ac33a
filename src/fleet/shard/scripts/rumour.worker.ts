import { rumour } from '../../../protocols/rumour.ts'
import { hostShard, knowing } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, knowing(rumour))
