/** Worker entry point for stepping through a script line by line. */
import '../sandbox.ts'
import { runFollower } from './follow-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runFollower(self)
