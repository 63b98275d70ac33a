/** Worker entry point that runs whole scenarios on one thread, one after another. */
import './sandbox.ts'
import { WORKER_REGISTRY } from '../browser-registry.ts'
import { createLocalEngine } from '../traced/local-engine.ts'
import { serveCalls } from './rpc.ts'
import { withScriptCompiler } from './script-compiler.ts'
import { chunkBuffers, type TrialCalls } from './thread-messages.ts'

declare const self: DedicatedWorkerGlobalScope

const calls: TrialCalls = {
  async run({ scenario, rounds }) {
    const registry = await withScriptCompiler(scenario, WORKER_REGISTRY)
    return createLocalEngine({ scenario, registry }).run(rounds * scenario.params.ticksPerRound)
  },
}

serveCalls(self, calls, chunkBuffers)
