/** Partition sides at the cursor. */
import type { Run } from '../../session/session.ts'
import { cutSides } from '../../sim/trace/queries/partitions.ts'
import { believedSidesOf, sideSizes } from '../../sim/trace/queries/sides.ts'

/** Returns the actual partition side of each running node. */
export function actualSides({ schedule, frame }: Pick<Run, 'schedule' | 'frame'>): Int32Array {
  return cutSides(schedule, Math.floor(frame.tick), frame.up)
}

/** Returns the actual sides or, if the network is whole, the groups implied by the nodes' beliefs. */
export function sidesShown(run: Run): Int32Array {
  const sides = actualSides(run)
  return sideSizes(sides).length > 1 ? sides : believedSidesOf(run.frame)
}
