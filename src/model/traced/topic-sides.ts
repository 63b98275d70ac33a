/** Decides whether the topic is a partition. The nodes' cards then describe the other side instead of one member. */
import type { Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { sidesStillApart } from '../caption/partition.ts'
import type { Cluster } from '../cluster.ts'
import { networkAt } from '../simulated/cluster.ts'

/**
 * Returns each node's side if the topic is a partition, otherwise undefined. A member or an update as the topic takes
 * priority, and so does the arrangement by age, which is centred on one member.
 */
export function topicSidesOf(run: Run): Cluster['topicSides'] {
  const { frame, viewState } = run
  const { kind, member } = topicOf(run)
  if (kind === 'member' || kind === 'update' || viewState.get().arrange === 'age') return undefined
  const actual = networkAt(run.schedule, Math.floor(frame.tick)).sides
  const sides = isRunning(frame, member) && (actual ?? sidesStillApart(run))
  return sides && frame.up.some((isUp, node) => isUp && sides[node] !== sides[member]) ? sides : undefined
}
