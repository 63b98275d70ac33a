/** Runs additional scenarios to completion in a worker, without blocking the page or its cluster. */
import type { Chunk } from '../traced/trace-writer.ts'
import { connectWorker } from './rpc.ts'
import { startWorker } from './start-worker.ts'
import type { Trial, TrialCalls } from './thread-messages.ts'
import trialScript from './trial.worker.ts?worker&url'

export interface Trials {
  /** Returns the rounds of one run, or none if the worker is lost. */
  run(trial: Trial): Promise<readonly Chunk[]>
  dispose(): void
}

export function startTrials(): Trials {
  const { call, dispose } = connectWorker<TrialCalls>(() => startWorker(trialScript, 'trials'))
  return { run: async (trial) => (await call('run', trial)) ?? [], dispose }
}
