/** Worker entry: runs a batch of sweep trials and posts each result as it finishes. */
import '../../../sim/engine/workers/sandbox.ts'
import { catchStorm } from '../../../sim/core/user-code/message-storm.ts'
import { THREAD_BUDGET } from '../../../sim/engine/memory-budget.ts'
import { emitEvent, serveCalls } from '../../../sim/engine/workers/rpc.ts'
import type { SweepCalls, TrialResult } from '../sweep/batches.ts'
import { parsePlanCached, runSweepTrial } from '../sweep/task.ts'

declare const self: DedicatedWorkerGlobalScope

serveCalls<SweepCalls>(self, {
  run({ text, cell, first, trials, guardedThreads }) {
    THREAD_BUDGET.guardedThreads = guardedThreads
    const plan = parsePlanCached(text)
    const storm = catchStorm(() => {
      for (let trial = first; trial < first + trials; trial++) {
        const began = performance.now()
        const outcomes = runSweepTrial(plan, cell, trial)
        emitEvent<TrialResult>(self, { cell, trial, outcomes, tookMs: performance.now() - began })
      }
    })
    return { storm }
  },
})
