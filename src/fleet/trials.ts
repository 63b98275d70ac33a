/** Runs beside the one on the page: each is whole at once, and neither the page nor its cluster waits for it. */
import type { Chunk } from './conductor/ledger.ts'
import { startWorker } from './thread/script-url.ts'
import type { Trial } from './thread/wire.ts'
import trialScript from './trial.worker.ts?worker&url'

export interface Trials {
  /** The rounds of one run; none when the worker is lost. One is asked for at a time. */
  run(trial: Trial): Promise<readonly Chunk[]>
  dispose(): void
}

/** Starts a worker that runs nothing yet. */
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
