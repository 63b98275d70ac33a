/** Shard worker entry point with every protocol and, on demand, the script compiler. */
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import { withScriptCompiler } from '../script-compiler.ts'
import { hostShard } from './shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, (scenario) => withScriptCompiler(scenario, WORKER_REGISTRY))
