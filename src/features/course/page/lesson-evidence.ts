/** Shows a question's answer, or a challenge's goal, in the view that proves it. */

import { comparisonOf, differenceOf } from '../../../session/comparison/comparison.ts'
import type { RunHandle } from '../../../session/session.ts'
import { COMPARE } from '../../../session/view-state.ts'
import type { Evidence } from '../lesson.ts'
import { type LessonContext, parseScenario } from './lesson-state.ts'

/** Selects the node of the answer, and switches to the question's evidence if it names any. */
export async function showEvidence(context: LessonContext): Promise<void> {
  const { run, store, shownIndex, currentSetup } = context
  // A lecturer may have opened another run before revealing the answer.
  if (!context.isRunLoaded() && !context.showsLogs()) return
  const outcome = store.get().outcomes[shownIndex()]
  run.viewState.dispatch({
    type: 'select',
    node: outcome?.marked ?? currentSetup().viewState.selected ?? null,
  })
  if (outcome?.evidence) await applyEvidence(run, outcome.evidence)
}

export async function applyEvidence(run: RunHandle, evidence: Evidence): Promise<void> {
  const { comparedWith, isComparedSecond, tick, ...viewState } = evidence
  if (viewState.selected !== undefined) run.viewState.dispatch({ type: 'select', node: viewState.selected })
  run.viewState.load({ beside: null, twin: null, ...viewState })
  run.replay?.select(viewState.selected ?? null)
  if (comparedWith) {
    const difference = differenceOf(run.store.get().scenario, parseScenario(comparedWith, run), run.registry)
    const twin = { ...comparisonOf(difference), brief: true, ...(isComparedSecond && { second: true }) }
    run.viewState.set({ view: COMPARE, compared: viewState.view, twin })
  }
  if (tick !== undefined) await run.player.seek(tick)
}
