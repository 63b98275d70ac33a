/** Runs additional scenarios to completion in a worker, without blocking the page or its cluster. */
import type { Chunk } from '../traced/trace-writer.ts'
import { startWorker } from './start-worker.ts'
import type { Trial } from './thread-messages.ts'
import trialScript from './trial.worker.ts?worker&url'

export interface Trials {
  /** Returns the rounds of one run, or none if the worker is lost. Calls must not overlap. */
  run(trial: Trial): Promise<readonly Chunk[]>
  dispose(): void
}

export function startTrials(): Trials {
  const worker = startWorker(trialScript, 'trials')
  return {
    run: (trial) =>
      new Promise((resolve) => {
        worker.onmessage = ({ data }: MessageEvent<readonly Chunk[]>) => resolve(data)
        worker.onerror = () => resolve([])
        worker.postMessage(trial)
      }),
    dispose: () => worker.terminate(),
  }
}
