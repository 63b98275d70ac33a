/** Worker entry point for a large cluster, or one of its shards. */
import '../sandbox.ts'
import { runCrowd } from './crowd-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runCrowd(self)
