/** Partition sides at the cursor. */
import type { Run } from '../../session/session.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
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

/** Whether every node is a side of its own because all messages are lost, which nobody would call a partition. */
export function losesAllMessages(schedule: FaultSchedule, position: number): boolean {
  const tick = Math.floor(position)
  const { nodes } = schedule.scenario
  const isTotal = schedule.activeFaults.some(
    ({ action: { kind, percent }, from, until }) =>
      kind === 'loss' && percent === 100 && from <= tick && tick < until,
  )
  // The loss may spare some links, or the streams.
  return (
    isTotal && nodes > 1 && new Set(cutSides(schedule, tick, new Uint8Array(nodes).fill(1))).size === nodes
  )
}
