/** Worker entry point for a large cluster, or one of its shards. Hosts grant WebAssembly by this file name. */
import '../sandbox.ts'
import { runLargeCluster } from './cluster-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runLargeCluster(self)
