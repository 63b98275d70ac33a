/** Worker entry point for the coordinator, which leaves the page's thread free to draw. */
import '../thread/bare-thread.ts'
import { keepBeating } from '../thread/watchdog.ts'
import type { FromConductor } from '../thread/wire.ts'
import { runConductor } from './conductor-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runConductor(self)

const alive: FromConductor = { type: 'alive' }
keepBeating(() => self.postMessage(alive))
