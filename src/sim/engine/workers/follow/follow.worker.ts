/** Worker entry point for stepping through a script line by line. */
import '../sandbox.ts'
import { serveCalls } from '../rpc.ts'
import { createFollowerCalls } from './follow-thread.ts'

declare const self: DedicatedWorkerGlobalScope

serveCalls(self, createFollowerCalls())
