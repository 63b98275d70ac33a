import { useLive } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { subjectOf } from '../../../session/subject/subject.ts'
import { FollowPanel } from '../../../views/follow/follow-panel.tsx'
import { TradeOffFigures } from './trade-off-figures.tsx'

/** One subject at a time: the followed update's progress, or else the detection time and the false positives. */
export function Figures({ run: handle }: RunProps) {
  const run = useLive(handle)
  return subjectOf(run).kind === 'update' ? <FollowPanel run={run} /> : <TradeOffFigures run={run} />
}
