/** One node's part of the schedule. */

import type { Network } from '../network/network.ts'
import type { MonotonicClock, NodeClock } from '../time/node-clock.ts'
import type { ChosenCall } from './chosen-calls.ts'
import type { FaultSchedule, Slowdown } from './schedule.ts'

export interface NodeSchedule {
  readonly clock: NodeClock
  readonly monotonic: MonotonicClock
  readonly slowdown: Slowdown | null
  readonly network: Network
  readonly calls: readonly ChosenCall[]
  /** The calls of any node that switch off the random ones. */
  readonly onlyCalls: readonly ChosenCall[]
  /** The node's initial contacts: the first few other nodes that are present from the start. */
  readonly seeds: readonly number[]
  /** The nodes that are absent at the start. */
  readonly absent: ReadonlySet<number>
}

/** Returns the node's part of the schedule. */
export function nodeScheduleOf(schedule: FaultSchedule, node: number): NodeSchedule {
  return {
    clock: schedule.clockOf(node),
    monotonic: schedule.monotonicOf(node),
    slowdown: schedule.slowdownOf(node),
    network: schedule.network,
    calls: schedule.calls.filter((call) => call.node === node),
    onlyCalls: schedule.calls.filter(({ action }) => action.only),
    seeds: seedsOf(schedule, node),
    absent: schedule.absent,
  }
}

/** Returns the node's initial contacts. */
export function seedsOf({ scenario, absent }: FaultSchedule, node: number): readonly number[] {
  const { nodes, params } = scenario
  // A single seed is the same node for everyone, so that node has no contact of its own.
  const isSingle = params.seeds === 1
  const first: number[] = []
  for (let member = 0; first.length < params.seeds && member < nodes; member++)
    if ((isSingle || member !== node) && !absent.has(member)) first.push(member)
  return first.filter((member) => member !== node)
}
