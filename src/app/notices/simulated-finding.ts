/** The finding that was last simulated, and the way from its run back to the logs and to the user's own run. */
import type { Session } from '../../session/session.ts'
import { createStore } from '../../session/store.ts'
import type { ViewState } from '../../session/view-state.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { applyLessonView } from '../lessons/student-run.ts'

interface SimulatedFinding {
  readonly title: string
  /** The caption of its run. Another run drops the caption, and the title then no longer applies. */
  readonly caption: string | null
}

export const simulatedFinding = createStore<SimulatedFinding>({ title: '', caption: null })

interface Detour {
  /** The branches of the hypothesis and of the user's run. */
  readonly hypothesis: number
  readonly own: number
  readonly viewState: ViewState
}

const detours = new WeakMap<Session, Detour>()

/** Opens a hypothesis beside the user's run. Returns whether it has opened. */
export async function openHypothesis(run: Session, scenario: Scenario): Promise<boolean> {
  const { branch: own, branches } = run.store.get()
  const viewState = run.viewState.get()
  const name = branches[own]?.name ?? null
  // A named branch is kept even if none of it has been played.
  run.rename(own, name ?? '')
  const { ok } = await run.load(scenario)
  run.rename(own, name)
  if (ok) detours.set(run, { hypothesis: run.store.get().branch, own, viewState })
  return ok
}

/**
 * Returns to the user's run if a hypothesis, or a branch of it, is showing. Call it before opening logs,
 * because closing them shows the run behind them, and the button for that says "Back to my run".
 */
export async function leaveHypothesis(run: Session): Promise<void> {
  const detour = detours.get(run)
  const { branch, branches } = run.store.get()
  const rootOf = (id: number): number => {
    const parent = branches[id]?.parent ?? null
    return parent === null ? id : rootOf(parent)
  }
  if (detour?.hypothesis !== rootOf(branch)) return
  await run.switchBranch(detour.own)
  applyLessonView(run, detour.viewState)
}

export async function returnToLogs(run: Session): Promise<void> {
  await leaveHypothesis(run)
  await run.reopenIncident()
}
