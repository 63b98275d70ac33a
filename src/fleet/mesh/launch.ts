import { startWorker, type WorkerScript } from '../thread/script-url.ts'
import type { ShardWorker } from './shard-workers.ts'

/** Starts the workers of shards in a browser, each under the name that its tools show. */
export function launcherOf(script: WorkerScript): (name: string) => ShardWorker {
  return (name) => {
    const worker = startWorker(script, name)
    const whenThrown: ShardWorker['whenThrown'] = (hear) => {
      worker.onerror = (event) => {
        event.preventDefault()
        hear(event.message)
      }
    }
    return Object.assign(worker, { whenThrown })
  }
}
