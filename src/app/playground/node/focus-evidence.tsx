/** What the other nodes hold for the focus member, as a chart and as a table. */
import { ageMeasureOf } from '../../../model/simulated/ages.ts'
import { useLive } from '../../../model/use-run.ts'
import { isEmbedded } from '../../../session/page-parts.ts'
import type { RunProps } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { falsePositivesAt } from '../../../sim/trace/queries/verdicts.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { marksOf } from '../../../views/graph/marks.ts'
import { AgeChart } from '../../../views/panel/age-chart.tsx'
import { MemberEntries } from '../../../views/panel/member-entries.tsx'
import { legendOf, supportedViews } from '../../../views/registry.ts'
import { usePage } from '../../page.ts'

export function FocusEvidence({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const viewState = useStore(run.viewState)
  const isInGuide = useStore(usePage().guide, (guide) => guide.hasChart)
  const hasRows = useStore(marksOf(run), (marks) => marks.hasRows)
  const { frame, trace, schedule } = run
  const { selected, present } = viewState
  const { kind, member } = topicOf(run)
  const canChart = kind !== 'update' && ageMeasureOf({ run, frame, t }) !== null
  if (present) return canChart && <AgeChart run={run} node={member} />
  // The table would seem to be the selected node's: only a failure detector has a part for the topic in its panel.
  if (selected !== null && selected !== member && !detectsFailures(run.protocol)) return null

  // The first screen stays plain: the chart waits until there is something to explain.
  const hasChart =
    canChart &&
    (selected !== null ||
      schedule.scenario.actions.length > 0 ||
      run.store.get().history.at(-1)?.isRerun === true ||
      Boolean(falsePositivesAt(trace, frame.tick)?.givenUp))
  const isOnGraph = hasRows && legendOf(supportedViews(run)) === 'all' && !isEmbedded(viewState)
  const hasFailed = !isRunning(frame, member)
  return (
    <>
      {hasChart && !isInGuide && <AgeChart run={run} node={member} />}
      {(hasChart || hasFailed || selected !== null) && (
        <MemberEntries run={run} member={member} isOpenByDefault={hasFailed && !(hasChart && isOnGraph)} />
      )}
    </>
  )
}
