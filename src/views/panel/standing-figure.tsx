import { describeCount } from '../../model/describe-trade-off.ts'
import { useCluster } from '../../model/read.ts'
import { countStandingFalsePositives } from '../../model/standing-false-positives.ts'
import type { LiveProps } from '../../session/session.ts'
import { subjectOf } from '../../session/subject/subject.ts'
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
