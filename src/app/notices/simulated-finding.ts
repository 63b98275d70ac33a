/** The way to a finding's simulated run, and back to the logs and to the user's own run. */
import type { Scenario } from '../../sim/core/scenario.ts'
import { applyLessonView } from '../lessons/student-run.ts'
import type { Page } from '../page.ts'

/** Opens a hypothesis beside the user's run. Returns whether it has opened. */
export async function openHypothesis({ run, hypothesis }: Page, scenario: Scenario): Promise<boolean> {
  const { branch: own, branches } = run.store.get()
  const viewState = run.viewState.get()
  const name = branches[own]?.name ?? null
  // A named branch is kept even if none of it has been played.
  run.rename(own, name ?? '')
  const { ok } = await run.load(scenario)
  run.rename(own, name)
  if (ok) hypothesis.set({ detour: { branch: run.store.get().branch, own, viewState } })
  return ok
}

/**
 * Returns to the user's run if a hypothesis, or a branch of it, is showing. Call it before opening logs,
 * because closing them shows the run behind them, and the button for that says "Back to my run".
 */
export async function leaveHypothesis({ run, hypothesis }: Page): Promise<void> {
  const { detour } = hypothesis.get()
  const { branch, branches } = run.store.get()
  const rootOf = (id: number): number => {
    const parent = branches[id]?.parent ?? null
    return parent === null ? id : rootOf(parent)
  }
  if (detour?.branch !== rootOf(branch)) return
  await run.switchBranch(detour.own)
  applyLessonView(run, detour.viewState)
}

export async function returnToLogs(page: Page): Promise<void> {
  await leaveHypothesis(page)
  await page.run.reopenIncident()
}
