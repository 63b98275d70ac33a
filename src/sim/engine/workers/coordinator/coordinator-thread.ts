/** The worker side of the coordinator: executes the page's requests and launches the shard workers. */
import { workersFor } from '../../../core/shards.ts'
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import type { Crash, Engine } from '../../engine.ts'
import { createLocalRun } from '../../traced/local-run.ts'
import { emitEvent, type RpcMessage, type RpcRequest, serveCalls } from '../rpc.ts'
import { withScriptCompiler } from '../script-compiler.ts'
import { startWorker, type WorkerScript } from '../start-worker.ts'
import { type CoordinatorCalls, chunkBuffers, type Thread } from '../thread-messages.ts'
import { createCoordinatedRun } from './coordinated-run.ts'
import type { ShardWorker } from './shard-workers.ts'

/** Starts handling requests from the page. */
export function runCoordinator(thread: Thread<RpcRequest, RpcMessage<Crash>>): void {
  let run: Engine
  const previews = new Map<number, Engine>()
  const calls: CoordinatorCalls = {
    async begin(scenario, script, shards = workersFor(scenario)) {
      const registry = await withScriptCompiler(scenario, WORKER_REGISTRY)
      const crashed = (crash: Crash): void => emitEvent(thread, crash)
      const launch = shardLauncher(script)
      run = createCoordinatedRun({ scenario, registry, shards, launch, crashed })
    },
    advance: (...args) => run.advance(...args),
    storm: async () => run.storm?.() ?? null,
    replay: (from, to) => run.replay(from, to),
    inspect: (round) => run.inspect(round),
    fork: (scenario, tick) => run.fork(scenario, tick),
    end: () => run.dispose(),
    beginPreview: (id, scenario) => void previews.set(id, createLocalRun(scenario, WORKER_REGISTRY)),
    advancePreview: (id, round) => previews.get(id)?.advance(round),
    replayPreview: (id, from, to) => previews.get(id)?.replay(from, to),
    inspectPreview: (id, round) => previews.get(id)?.inspect(round),
    forkPreview: (id, scenario, tick) => previews.get(id)?.fork(scenario, tick),
    endPreview: (id) => void previews.delete(id),
  }
  serveCalls(thread, calls, chunkBuffers)
}

/** Returns a function that starts a shard worker under the name shown in the browser's developer tools. */
export function shardLauncher(script: WorkerScript): (name: string) => ShardWorker {
  return (name) => {
    const worker = startWorker(script, name)
    const onFatalError: ShardWorker['onFatalError'] = (listener) => {
      worker.onerror = (event) => {
        event.preventDefault()
        listener(event.message)
      }
    }
    return Object.assign(worker, { onFatalError })
  }
}
