/** Worker entry: runs a batch of sweep trials and posts each result as it finishes. */
import '../../fleet/thread/bare-thread.ts'
import { planInThread, tryOne } from '../sweep/task.ts'
import type { Tried, TurnTask } from '../sweep/turn.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data: { text, cell, first, trials } }: MessageEvent<TurnTask>) => {
  const plan = planInThread(text)
  for (let trial = first; trial < first + trials; trial++) {
    const began = performance.now()
    const outcomes = tryOne(plan, cell, trial)
    const tookMs = performance.now() - began
    const tried: Tried = { cell, trial, outcomes, tookMs, isLast: trial === first + trials - 1 }
    self.postMessage(tried)
  }
}
