/** Partition sides at the cursor. */
import type { Run } from '../run/run.ts'
import { cutSides } from '../trace/questions/cut-sides.ts'
import { believedSidesOf, sideSizes } from '../trace/questions/sides.ts'

/** Returns the actual partition side of each running node. */
export function actualSides({ plan, frame }: Pick<Run, 'plan' | 'frame'>): Int32Array {
  return cutSides(plan, Math.floor(frame.tick), frame.up)
}

/** Returns the actual sides or, if the network is whole, the groups implied by the nodes' beliefs. */
export function sidesShown(run: Run): Int32Array {
  const sides = actualSides(run)
  return sideSizes(sides).length > 1 ? sides : believedSidesOf(run.frame)
}
