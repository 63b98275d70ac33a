/** What a run came to, to be held beside another one. */

import type { Run } from '../../run/run.ts'
import { msPerTick } from '../../run/twin/difference.ts'
import { countUp } from '../../trace/frame.ts'
import { summaryOf } from '../../trace/questions/summary.ts'
import { curveOf, roundsTo } from '../spread/curve.ts'

export interface ComparedFigures {
  readonly noticed: number
  /** Times are in ms, for a tick may be of another length in the other run. */
  readonly noticingFirst: number | null
  readonly noticing: number | null
  readonly declaring: number | null
  readonly doubts: number
  readonly messages: number
  readonly bytes: number
  /** Rounds until all had what is followed; null while it is not so, or nothing is. */
  readonly spread: number | null
}

export type ComparedFigure = keyof ComparedFigures

/** The figures up to what is drawn. */
export function figuresOf(run: Run): ComparedFigures {
  const { trace, frame, store, looks } = run
  const { firstTicks, noticingTicks, declaringTicks, ...counts } = summaryOf(trace, frame.tick)
  const toMs = (ticks: number | null): number | null => ticks && ticks * msPerTick(store.get().scenario)
  const { followed } = looks.get()
  const curve = followed && curveOf(trace, followed, frame.tick)
  return {
    ...counts,
    noticingFirst: toMs(firstTicks),
    noticing: toMs(noticingTicks),
    declaring: toMs(declaringTicks),
    spread: curve && roundsTo(curve, countUp(frame)),
  }
}
