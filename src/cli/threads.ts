/** The page's engine on Node's worker threads, with the same coordinator, shards and channels. */
import { Worker, workerData } from 'node:worker_threads'
import type { Scenario } from '../sim/core/scenario.ts'
import { stormError } from '../sim/core/user-code/message-storm.ts'
import type { Crash, Engine } from '../sim/engine/engine.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createCoordinatedRun } from '../sim/engine/workers/coordinator/coordinated-run.ts'
import type { ShardWorker } from '../sim/engine/workers/coordinator/shard-workers.ts'
import { runShard } from '../sim/engine/workers/shard/shard-thread.ts'
import { CliError, EXIT_FAILURE } from './errors.ts'

/**
 * Runs a scenario on `shards` threads. Each loads `program`, which must call `serveShard`.
 * `advance` rejects if a thread crashes, because the result would no longer be that of the scenario.
 */
export function openThreads(
  scenario: Scenario,
  shards: number,
  program: string,
): Pick<Engine, 'advance' | 'dispose'> & { readonly crashes: readonly Crash[] } {
  /** Those that a script caused. */
  const crashes: Crash[] = []
  const workers: ShardWorker[] = []
  let loss: Error | null = null
  const run = createCoordinatedRun({
    scenario,
    shards,
    registry: LOCAL_REGISTRY,
    launch(name) {
      const worker = launch(program, name)
      workers.push(worker)
      return worker
    },
    crashed(crash) {
      const { nodes, message, recurs } = crash
      if (recurs) crashes.push(crash)
      else loss ??= new CliError(`The thread running n${nodes.join(', n')} crashed: ${message}`, EXIT_FAILURE)
    },
  })
  return {
    crashes,
    async advance(round) {
      const chunks = await run.advance(round)
      const storm = await run.storm?.()
      if (storm) throw stormError(storm)
      if (loss) throw loss
      return chunks
    },
    dispose() {
      for (const worker of workers) worker.terminate()
    },
  }
}

/** Makes this thread a shard, if it was started as one. */
export function serveShard(): void {
  if (workerData instanceof MessagePort) runShard(workerData, () => LOCAL_REGISTRY)
}

/** Node's workers do not say which ports came with a message, but its channels do. */
function launch(program: string, name: string): ShardWorker {
  const { port1: here, port2: there } = new MessageChannel()
  // Node's types and those of the web describe the same port, and do not know it.
  const thread = new Worker(program, { name, workerData: there, transferList: [there as never] })
  const worker: ShardWorker = {
    onmessage: null,
    onFatalError: (hear) => thread.on('error', ({ message }) => hear(message)),
    postMessage: here.postMessage.bind(here),
    terminate: () => void thread.terminate(),
  }
  here.onmessage = (event) => worker.onmessage?.(event)
  return worker
}
