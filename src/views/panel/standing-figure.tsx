import type { Cluster } from '../../model/cluster.ts'
import { describeCount } from '../../model/describe-trade-off.ts'
import { useCluster } from '../../model/read.ts'
import type { LiveProps } from '../../session/session.ts'
import { subjectOf } from '../../session/subject/subject.ts'
import { isFailed } from '../../sim/core/members/belief.ts'
import { useMessages } from '../../ui/messages.ts'

/** The false positives about the subject that have not been taken back. */
export function StandingFigure({ run }: LiveProps) {
  const t = useMessages()
  const { standing, standingAbout } = t.controls.figures
  const cluster = useCluster(run)
  const { kind, member } = subjectOf(run)
  const isAboutAll = kind === 'network' && cluster?.hasAllPairs
  const count = cluster && countStandingFalsePositives(cluster, isAboutAll ? cluster.order : [member])
  return (
    <>
      <dt>{isAboutAll ? standing : standingAbout(member)}</dt>
      <dd className="value">{describeCount(count, t)}</dd>
    </>
  )
}

/**
 * Counts those about some members. They rise during a partition, and fall as it heals. A large cluster knows only
 * those about its focus member.
 */
function countStandingFalsePositives(cluster: Cluster, members: readonly number[]): number {
  let count = 0
  for (const observer of cluster.order.filter(cluster.observes))
    for (const member of members) {
      const belief = cluster.belief(observer, member)
      const wrong = isFailed(belief) ? cluster.checkVerdict(observer, member, belief) : null
      if (wrong !== null && wrong !== 'back') count++
    }
  return count
}
