/** Counts the false positives that have not been taken back. They rise during a partition, and fall as it heals. */
import { isFailed } from '../sim/core/members/belief.ts'
import type { Cluster } from './cluster.ts'

/** Counts those about some members. A large cluster knows only those about its focus member. */
export function countStandingFalsePositives(cluster: Cluster, members: readonly number[]): number {
  let count = 0
  for (const observer of cluster.order.filter(cluster.observes))
    for (const member of members) {
      const belief = cluster.belief(observer, member)
      const wrong = isFailed(belief) ? cluster.checkVerdict(observer, member, belief) : null
      if (wrong !== null && wrong !== 'back') count++
    }
  return count
}
