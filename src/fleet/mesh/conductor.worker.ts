/** Worker entry point for the coordinator, which leaves the page's thread free to draw. */
import '../thread/bare-thread.ts'
import { startHeartbeat } from '../thread/watchdog.ts'
import type { FromCoordinator } from '../thread/wire.ts'
import { runCoordinator } from './conductor-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runCoordinator(self)

const alive: FromCoordinator = { type: 'alive' }
startHeartbeat(() => self.postMessage(alive))
