/** Saves the student's own run when a lesson starts, and restores it afterwards. */

import { pageSettings } from '../../session/page-parts.ts'
import type { Run, RunHandle, Session, SessionHandle } from '../../session/session.ts'
import type { ViewState } from '../../session/view-state.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import type { Scenario } from '../../sim/core/scenario.ts'

/** Replaces the view state, but keeps the page's settings and what the clicker steps by. */
export function applyLessonView({ viewState }: SessionHandle, changes: Partial<ViewState>): void {
  const now = viewState.get()
  viewState.open({ ...changes, ...pageSettings(now), clicker: now.clicker })
}

/**
 * Switches to the branch called `name` that has this scenario, or loads it as a new one. The student's own
 * branches are left alone even if they have the same scenario, as they do for the author of a playlist. Returns
 * whether the branch has changed. With `continues`, a new branch keeps the past that it shares with the current run.
 */
export async function openScenarioBranch(
  run: RunHandle,
  scenario: Scenario,
  name: string,
  continues = false,
): Promise<boolean> {
  const { branches, branch } = run.saved()
  const matches = branches.filter((one) => one.name === name && sameScenario(one.scenario, scenario))
  if (matches.some(({ id }) => id === branch)) return false
  if (matches[0]) await run.switchBranch(matches[0].id)
  else if ((await (continues ? run.continueWith(scenario) : run.load(scenario))).ok)
    run.rename(run.store.get().branch, name)
  return true
}

/** The latest restore of each run, which may still be pending. */
const pendingRestores = new WeakMap<Session, Promise<void>>()

/**
 * Resolves when the previous lesson has restored the student's run, or at once if there was none. Await it
 * before `saveStudentRun`, which would otherwise mistake that lesson's run for the student's.
 */
export async function waitForRestore(run: Session): Promise<void> {
  // A failed restore must not block the next lesson.
  await pendingRestores.get(run)?.catch(() => undefined)
}

/** Await this after navigating away from a lesson, which restores the student's run once React has removed its panel. */
export async function waitForLessonToClose(run: Session): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve))
  await waitForRestore(run)
}

/**
 * Saves the current run under a temporary branch name, and returns a function that restores it once `after`
 * has resolved. That function discards the lesson's branches, which can be recreated, unless the student has added branches too.
 */
export function saveStudentRun(
  run: Run,
  name: string,
  lessons: readonly Scenario[],
): (after?: Promise<unknown>) => Promise<void> {
  const isLesson = (scenario: Scenario): boolean => lessons.some((one) => sameScenario(one, scenario))
  const { branch, branches, history, replay, protocolSettings } = run.store.get()
  if (replay) void run.closeIncident()
  const viewState = run.viewState.get()
  const { roundsPerSecond } = run.player.store.get()
  const oldName = branches[branch]?.name ?? null
  // A named branch is kept even if none of it has been played.
  if (oldName === null) run.rename(branch, name)
  const restore = async (): Promise<void> => {
    // After a reload in the middle of a lesson, only the name identifies the branch.
    const own = run.store.get().branches
    const saved = own.findLast((one) => one.name === name) ?? own.find((one) => one.id === branch)
    run.player.setSpeed(roundsPerSecond)
    run.setProtocolSettings(protocolSettings)
    if (saved === undefined) {
      await run.load({})
      applyLessonView(run, {})
      return
    }
    run.rename(saved.id, saved.id === branch ? oldName : null)
    await run.switchBranch(saved.id)
    // After such a reload, the saved view is the lesson's, and may include its comparison.
    applyLessonView(run, saved.id === branch ? viewState : {})
    const added = run.store.get().branches.slice(branches.length)
    if (added.every((one) => isLesson(one.scenario))) run.forget(branches.length, history.length)
    if (replay && run.store.get().closedReplay === replay) await run.reopenIncident()
  }
  return (after) => {
    const restoring = after ? after.then(restore) : restore()
    pendingRestores.set(run, restoring)
    return restoring
  }
}
