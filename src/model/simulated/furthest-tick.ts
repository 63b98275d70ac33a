/** Tracks how far the user has watched. The simulation runs ahead of that. */

import type { Run } from '../../session/session.ts'
import { markShown } from '../../sim/trace/queries/furthest-shown.ts'

/** Returns the furthest tick that the cursor has reached. */
export function furthestTickShown({ trace, frame }: Run): number {
  return markShown(trace, frame.tick)
}
