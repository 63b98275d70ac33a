/** Worker entry point for the coordinator, which leaves the page's thread free to draw. */
import '../sandbox.ts'
import type { RpcMessage } from '../rpc.ts'
import { startHeartbeat } from '../watchdog.ts'
import { runCoordinator } from './coordinator-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runCoordinator(self)

startHeartbeat(() => self.postMessage({ type: 'heartbeat' } satisfies RpcMessage))
