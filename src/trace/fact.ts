import { type Derived, frameAt } from './derived.ts'
import type { Frame } from './frame.ts'
import type { Trace } from './trace.ts'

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
