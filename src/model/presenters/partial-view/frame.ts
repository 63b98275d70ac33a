import type { Run } from '../../../session/session.ts'
import { createFrameReader } from '../../../sim/trace/derived.ts'
import type { Frame } from '../../../sim/trace/frame.ts'

const readFrame = createFrameReader()

/** The nodes start in the first tick. Until then the page shows the views that they are configured with. */
export function overlayFrame({ frame, trace }: Run): Frame {
  const isKnown = trace.rounds > 0 && trace.missing({ from: 0, to: 1 }) === null
  return frame.tick === 0 && isKnown ? readFrame(trace, 1) : frame
}
