/** Finds the step that is in the spotlight, and tells how the search for it went. */

import type { Messages } from '../../locales/index.ts'
import type { SearchReport } from '../../session/player/player-state.ts'
import type { Run } from '../../session/session.ts'
import { deliveryAt } from '../../session/steps/deliveries.ts'
import { subjectAt } from '../../session/steps/filter.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { type Step, stepAt } from '../../session/steps/steps.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { observerOf } from '../../session/view-as.ts'
import { isSteppingMessages } from '../lists/merge.ts'

/** Returns the step that ends at the cursor; null unless the cursor got there by single-stepping. */
export function stepAtCursor(run: Run): Step | null {
  if (!isSteppingMessages(run)) return null
  const { cursorTick, followsFocus, lastMove } = run.player.store.get()
  // A delivery of the followed update is shown by itself, even if the focus member's steps would group it.
  const keepsToFocus = followsFocus && deliveryAt(run, cursorTick) === null
  // A link stores only a position. It must go on showing its own message, and not a fault's group that ends there.
  // Under a followed update, too, steps are grouped only by the member.
  const topic = lastMove === 'message' ? topicOf(run) : { ...topicOf(run), kind: 'update' as const }
  return stepAt(run, cursorTick, keepsToFocus ? topic : null)
}

/** Returns the last node that changes its belief about a member in the step at the cursor. */
export function observerInStep(run: Run, member: number): number | undefined {
  const changesBelief = ({ changes }: Happening): boolean =>
    changes.some((change) => change.member === member)
  return stepAtCursor(run)?.happenings.findLast(changesBelief)?.node
}

/** Returns how the search that led to the cursor, or left it where it is, has ended. */
export function reportAtCursor({ player, store }: Run): SearchReport | null {
  const { report, cursorTick, playing } = player.store.get()
  return !playing && report?.tick === cursorTick && report.scenario === store.get().scenario ? report : null
}

/** Says that Next step or the search for an event has found nothing; null unless one just has. */
export function describeFailedSearch(run: Run, { steps }: Messages): string | null {
  const report = reportAtCursor(run)
  if (report === null || report.outcome === 'found') return null
  if (report.outcome === 'no-event') return steps.noEvent(report.rounds)
  const topic = topicOf(run)
  const subject =
    observerOf(run) === null && run.player.store.get().followsFocus && subjectAt(run, topic, run.frame)
  if (!subject) return steps.noStep.any(report.rounds)
  return [
    steps.noStep[subject === 'relay' ? 'any' : subject](report.rounds, topic.member),
    steps.noStep.hint,
  ].join(steps.space)
}
