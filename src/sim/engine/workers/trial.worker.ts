/** Worker entry point that runs whole scenarios on one thread, one after another. */
import './sandbox.ts'
import { WORKER_REGISTRY } from '../browser-registry.ts'
import { withScriptCompiler } from '../script-compiler.ts'
import { createLocalEngine } from '../traced/local-engine.ts'
import type { Trial } from './thread-messages.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data: { scenario, rounds } }: MessageEvent<Trial>) =>
  withScriptCompiler(scenario, WORKER_REGISTRY)
    .then((registry) => createLocalEngine({ scenario, registry }).run(rounds * scenario.params.ticksPerRound))
    .then(
      (chunks) =>
        self.postMessage(
          chunks,
          chunks.map(({ words }) => words.buffer),
        ),
      // A rejection raises no event outside the worker, and the caller would wait forever.
      () => self.postMessage([]),
    )
