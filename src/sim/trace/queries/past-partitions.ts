/** Finds the sides into which cut links partitioned the cluster at a past tick. */
import type { FaultSchedule } from '../../core/actions/schedule.ts'
import type { ClusterEvent } from './cluster-event.ts'
import { cutSides } from './partitions.ts'

/**
 * Returns a function that gives the sides at the end of a tick, using the events to tell which nodes were up.
 */
export function cutSidesIn(
  events: readonly ClusterEvent[],
  schedule: FaultSchedule,
): (tick: number) => Int32Array {
  const transitions = events.filter((item) => item.kind === 'down' || item.kind === 'up')
  // Many events share a tick.
  const known = new Map<number, Int32Array>()
  return (tick) => {
    const sides = known.get(tick) ?? cutSides(schedule, tick, upAfter(tick))
    known.set(tick, sides)
    return sides
  }
  function upAfter(tick: number): Uint8Array {
    const up = new Uint8Array(schedule.scenario.nodes).fill(1)
    for (const node of schedule.absent) up[node] = 0
    for (const { tick: at, node, kind } of transitions) if (at <= tick) up[node] = Number(kind === 'up')
    return up
  }
}
