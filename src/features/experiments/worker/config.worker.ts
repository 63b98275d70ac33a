/** Worker entry: reads a configuration. The sandbox takes its network access away, so secrets cannot leave the browser. */
import '../../../sim/engine/workers/sandbox.ts'
import { serveCalls } from '../../../sim/engine/workers/rpc.ts'
import { readConfig } from '../config/read.ts'
import { packConfig, type ReaderCalls } from './calls.ts'

declare const self: DedicatedWorkerGlobalScope

serveCalls<ReaderCalls>(self, { read: (text, chosenId) => packConfig(readConfig(text, chosenId)) })
