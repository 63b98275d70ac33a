/** Tells whether the cluster had converged at a position, and caches values computed from a past frame. */
import { type Derived, frameAt, perKey } from '../derived.ts'
import { countUp, type Frame } from '../frame.ts'
import type { Trace } from '../trace.ts'
import { isConverged } from './detection.ts'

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

export interface FrameValue<Value> extends Derived {
  /** Null if the position is not in memory and the value is not cached. */
  value(): Value | null
}

export function createFrameValue<Value>(
  trace: Trace,
  position: number,
  read: (frame: Frame) => Value,
): FrameValue<Value> {
  const { ticksPerRound } = trace
  const round = Math.floor(position / ticksPerRound)
  let known: { readonly value: Value } | null = null
  const close = trace.listen({
    cut(from) {
      if (from * ticksPerRound < position) known = null
    },
  })
  return {
    value() {
      const isSettled = position <= trace.rounds * ticksPerRound
      if (known === null && isSettled && trace.missing({ from: round, to: round + 1 }) === null)
        known = { value: read(frameAt(trace, position)) }
      return known?.value ?? null
    },
    close,
  }
}
