/** Worker entry point for the coordinator, which leaves the page's thread free to draw. */
import '../sandbox.ts'
import type { FromCoordinator } from '../thread-messages.ts'
import { startHeartbeat } from '../watchdog.ts'
import { runCoordinator } from './coordinator-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runCoordinator(self)

const alive: FromCoordinator = { type: 'alive' }
startHeartbeat(() => self.postMessage(alive))
