/** Runs a sweep in the browser on a pool of workers, leaving one core for the page. */
import { connectWorker, type WorkerClient } from '../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../sim/engine/workers/start-worker.ts'
import type { SweepCalls, TrialBatch, TrialResult } from '../sweep/batches.ts'
import sweepScript from './sweep.worker.ts?worker&url'

export interface SweepPool {
  /** The number of workers. */
  readonly threads: number
  /** Terminates all workers. */
  end(): void
}

export interface SweepListener {
  tried(tried: TrialResult): void
  /** Called when a worker fails. No more results follow. */
  failed(message: string): void
}

const MAX_THREADS = 16

/** Runs batches of trials of a plan, given as JSON, and reports each trial as it finishes. */
export function startSweepPool(
  text: string,
  batches: readonly TrialBatch[],
  { tried, failed }: SweepListener,
): SweepPool {
  const threads = Math.max(1, Math.min(MAX_THREADS, navigator.hardwareConcurrency - 1, batches.length))
  const end = (): void => {
    for (const client of clients) client.dispose()
  }
  const onLost = (message: string): void => {
    end()
    failed(message)
  }
  const clients = Array.from({ length: threads }, (_, at) =>
    connectWorker<SweepCalls, TrialResult>(() => startWorker(sweepScript, `sweep ${at}`), {
      onEvent: tried,
      onLost,
    }),
  )
  const queue = batches.values()
  const drain = async ({ call }: WorkerClient<SweepCalls>): Promise<void> => {
    for (const batch of queue) if ((await call('run', { text, ...batch })) === null) return
  }
  // Two batches per worker are under way, so that none idles while the main thread is busy.
  for (const client of [...clients, ...clients]) void drain(client)
  return { threads, end }
}
