/** Runs a crowd, or a shard of one. */
import '../thread/bare-thread.ts'
import { runCrowd } from './crowd-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runCrowd(self)
