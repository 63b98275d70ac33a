/** The worker side of the coordinator: executes the page's requests and launches the shard workers. */
import { workersFor } from '../../../core/shards.ts'
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import type { Crash } from '../../engine.ts'
import { withScriptCompiler } from '../../script-compiler.ts'
import type { Chunk } from '../../traced/trace-writer.ts'
import { startWorker, type WorkerScript } from '../start-worker.ts'
import type { FromCoordinator, Thread, ToCoordinator } from '../thread-messages.ts'
import { type CoordinatedRun, createCoordinatedRun } from './coordinated-run.ts'
import type { ShardWorker } from './shard-workers.ts'

/** Starts handling requests from the page. */
export function runCoordinator(thread: Thread<ToCoordinator, FromCoordinator>): void {
  let run: CoordinatedRun
  /** Requests run one at a time, in order of arrival. */
  let last: Promise<unknown> = Promise.resolve()

  const post = (message: FromCoordinator, transfer: Transferable[] = []): void =>
    thread.postMessage(message, transfer)
  const postChunks = (call: number, chunks: readonly Chunk[]): void =>
    post(
      { type: 'answer', call, answer: chunks },
      chunks.map(({ words }) => words.buffer),
    )

  const handle = async (command: ToCoordinator): Promise<void> => {
    switch (command.type) {
      case 'begin': {
        const { scenario, script, shards = workersFor(scenario.nodes) } = command
        const registry = await withScriptCompiler(scenario, WORKER_REGISTRY)
        const crashed = (crash: Crash): void => post({ type: 'crashed', crash })
        run = createCoordinatedRun({ scenario, registry, shards, launch: shardLauncher(script), crashed })
        break
      }
      case 'advance':
        postChunks(command.call, await run.advance(command.round, command.inBackground))
        break
      case 'replay':
        postChunks(command.call, await run.replay(command.from, command.to))
        break
      case 'inspect':
        post({ type: 'answer', call: command.call, answer: await run.inspect(command.round) })
        break
      case 'fork': {
        const answer = await run.fork(command.scenario, command.tick)
        post({ type: 'answer', call: command.call, answer })
      }
    }
  }

  thread.onmessage = ({ data }) => {
    last = last
      .then(() => handle(data))
      .catch((error: unknown) => post({ type: 'failed', message: String(error) }))
  }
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
