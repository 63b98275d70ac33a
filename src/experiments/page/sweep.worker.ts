/** Worker entry: runs a batch of sweep trials and posts each result as it finishes. */
import '../../sim/engine/workers/sandbox.ts'
import type { BatchTask, TrialResult } from '../sweep/batches.ts'
import { parsePlanCached, runSweepTrial } from '../sweep/task.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data: { text, cell, first, trials } }: MessageEvent<BatchTask>) => {
  const plan = parsePlanCached(text)
  for (let trial = first; trial < first + trials; trial++) {
    const began = performance.now()
    const outcomes = runSweepTrial(plan, cell, trial)
    const tookMs = performance.now() - began
    const tried: TrialResult = { cell, trial, outcomes, tookMs, isLast: trial === first + trials - 1 }
    self.postMessage(tried)
  }
}
