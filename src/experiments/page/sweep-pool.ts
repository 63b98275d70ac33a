/** Runs a sweep in the browser on a pool of workers, leaving one core for the page. */
import { startWorker } from '../../sim/engine/workers/start-worker.ts'
import type { BatchTask, TrialBatch, TrialResult } from '../sweep/batches.ts'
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
  failed(): void
}

const MAX_THREADS = 16

/** Runs batches of trials of a plan, given as JSON, and reports each trial as it finishes. */
export function startSweepPool(
  text: string,
  turns: readonly TrialBatch[],
  { tried, failed }: SweepListener,
): SweepPool {
  const threads = Math.max(1, Math.min(MAX_THREADS, navigator.hardwareConcurrency - 1, turns.length))
  const idle: Worker[] = []
  let next = 0
  const end = (): void => {
    for (const worker of workers) worker.terminate()
  }
  const dispatch = (): void => {
    while (idle.length > 0) {
      const turn = turns[next]
      if (turn === undefined) return
      next++
      const task: BatchTask = { text, ...turn }
      idle.pop()?.postMessage(task)
    }
  }
  const workers = Array.from({ length: threads }, (_, at) => {
    const worker = startWorker(sweepScript, `sweep ${at}`)
    worker.onmessage = ({ data }: MessageEvent<TrialResult>) => {
      if (data.isLast) idle.push(worker)
      dispatch()
      tried(data)
    }
    worker.onerror = () => {
      end()
      failed()
    }
    return worker
  })
  // Queue two batches per worker, so that none idles while the main thread is busy.
  idle.push(...workers, ...workers)
  dispatch()
  return { threads, end }
}
