import { startWorker, type WorkerScript } from '../thread/script-url.ts'
import type { ShardWorker } from './shard-workers.ts'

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
