/** One shard of nodes that may live by any protocol, or by a text. */
import { WORKER_REGISTRY } from '../browser-registry.ts'
import { withLanguage } from '../language.ts'
import { hostShard } from './shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, (scenario) => withLanguage(scenario, WORKER_REGISTRY))
