import type { Run } from '../../session/session.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import type { Frame } from '../../sim/trace/frame.ts'

const readFrame = createFrameReader()

/**
 * Returns the frame from which to show partial views or replicas. The nodes only start in the first tick, so at tick
 * 0 this returns the frame of tick 1, which holds their initial contents.
 */
export function startedFrame({ frame, trace }: Run): Frame {
  const isKnown = trace.rounds > 0 && trace.missing({ from: 0, to: 1 }) === null
  return frame.tick === 0 && isKnown ? readFrame(trace, 1) : frame
}
