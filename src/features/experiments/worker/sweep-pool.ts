/** Runs a sweep in the browser on a pool of workers, leaving one core for the page. */
import type { MessageStorm } from '../../../sim/core/user-code/message-storm.ts'
import { connectWorker, type WorkerClient } from '../../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../../sim/engine/workers/start-worker.ts'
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
  /** Called when a worker fails, or a trial ends in a storm. No more results follow. */
  failed(storm: MessageStorm | null): void
}

const MAX_THREADS = 16

/**
 * Runs batches of trials of a plan, given as JSON, and reports each trial as it finishes. With `isGuarded`, a script
 * stops before it may fill the tab's memory.
 */
export function startSweepPool(
  text: string,
  batches: readonly TrialBatch[],
  isGuarded: boolean,
  { tried, failed }: SweepListener,
): SweepPool {
  const threads = Math.max(1, Math.min(MAX_THREADS, navigator.hardwareConcurrency - 1, batches.length))
  const end = (): void => {
    for (const client of clients) client.dispose()
  }
  const fail = (storm: MessageStorm | null): void => {
    end()
    failed(storm)
  }
  const clients = Array.from({ length: threads }, (_, at) =>
    connectWorker<SweepCalls, TrialResult>(() => startWorker(sweepScript, `sweep ${at}`), {
      onEvent: tried,
      onLost: () => fail(null),
    }),
  )
  const guardedThreads = isGuarded ? threads : undefined
  const queue = batches.values()
  const drain = async ({ call }: WorkerClient<SweepCalls>): Promise<void> => {
    for (const batch of queue) {
      const result = await call('run', { text, guardedThreads, ...batch })
      if (result === null) return
      if (result.storm) return fail(result.storm)
    }
  }
  // Two batches per worker are under way, so that none idles while the main thread is busy.
  for (const client of [...clients, ...clients]) void drain(client)
  return { threads, end }
}
