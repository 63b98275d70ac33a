/** Runs a scenario on this one thread, up to the calls that somebody wants to follow. */
import '../thread/bare-thread.ts'
import { runFollower } from './follow-thread.ts'

declare const self: DedicatedWorkerGlobalScope

runFollower(self)
