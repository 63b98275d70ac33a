/** Tells whether the cluster had converged at a position. */
import { perKey } from '../derived.ts'
import { createFrameValue } from '../fact.ts'
import { countUp } from '../frame.ts'
import type { Trace } from '../trace.ts'
import { isConverged } from './notice.ts'

/**
 * Returns the number of nodes that are up if the cluster has converged, 0 if it has not, and null if the
 * position is not in memory.
 */
export function convergedCountAt(trace: Trace, position: number): number | null {
  return agreements(trace, position).value()
}

const MAX_POSITIONS = 4

const agreements = perKey(MAX_POSITIONS, (trace, position: number) =>
  createFrameValue(trace, position, (frame) => (isConverged(frame) ? countUp(frame) : 0)),
)
