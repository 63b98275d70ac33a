/** The summary metrics of a run, for comparison. */

import type { Run } from '../../run/run.ts'
import { msPerTick } from '../../run/twin/difference.ts'
import { countUp } from '../../trace/frame.ts'
import { summarizeRun } from '../../trace/questions/summary.ts'
import { roundsToReach, spreadCurve } from '../spread/curve.ts'

export interface RunMetrics {
  readonly noticed: number
  /** Times are in ms, because the tick length can differ between the runs. */
  readonly noticingFirst: number | null
  readonly noticing: number | null
  readonly declaring: number | null
  readonly doubts: number
  readonly messages: number
  readonly bytes: number
  /** Rounds until the followed update reached every node. Null if it has not, or if none is followed. */
  readonly spread: number | null
}

export type RunMetric = keyof RunMetrics

/** Returns the run's metrics up to the cursor. */
export function runMetrics(run: Run): RunMetrics {
  const { trace, frame, store, viewState } = run
  const { firstTicks, noticingTicks, declaringTicks, ...counts } = summarizeRun(trace, frame.tick)
  const toMs = (ticks: number | null): number | null => ticks && ticks * msPerTick(store.get().scenario)
  const { followed } = viewState.get()
  const curve = followed && spreadCurve(trace, followed, frame.tick)
  return {
    ...counts,
    noticingFirst: toMs(firstTicks),
    noticing: toMs(noticingTicks),
    declaring: toMs(declaringTicks),
    spread: curve && roundsToReach(curve, countUp(frame)),
  }
}
