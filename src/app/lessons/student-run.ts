/** Saves the student's own run when a lesson starts, and restores it afterwards. */

import type { Run } from '../../session/session.ts'
import type { ViewState } from '../../session/view-state.ts'
import type { Scenario } from '../../sim/core/scenario.ts'

/**
 * Replaces the view state, but keeps the page-level settings: hidden controls, language and presentation
 * mode.
 */
export function applyLessonView({ viewState }: Run, changes: Partial<ViewState>): void {
  const { hide, language, present, clicker } = viewState.get()
  viewState.open({ ...changes, hide, language, present, clicker })
}

/** Switches to the branch that has this scenario, or loads it as a new branch called `name`. */
export async function openScenarioBranch(run: Run, scenario: Scenario, name: string): Promise<void> {
  const { branches, branch } = run.store.get()
  const existing = branches.find((one) => one.id !== branch && isSameScenario(one.scenario, scenario))
  if (existing) return run.switchBranch(existing.id)
  const loaded = await run.load(scenario)
  if (loaded.ok) run.rename(run.store.get().branch, name)
}

/** The latest restore of each run, which may still be pending. */
const pendingRestores = new WeakMap<Run, Promise<void>>()

/**
 * Resolves when the previous lesson has restored the student's run, or at once if there was none. Await it
 * before `saveStudentRun`, which would otherwise mistake that lesson's run for the student's.
 */
export async function waitForRestore(run: Run): Promise<void> {
  // A failed restore must not block the next lesson.
  await pendingRestores.get(run)?.catch(() => undefined)
}

/**
 * Saves the current run under a temporary branch name, and returns a function that restores it. That function
 * discards the lesson's branches, which can be recreated, unless the student has added branches too.
 */
export function saveStudentRun(run: Run, name: string, lessons: readonly Scenario[]): () => Promise<void> {
  const isLesson = (scenario: Scenario): boolean => lessons.some((one) => isSameScenario(one, scenario))
  const { branch, branches, history, scenario } = run.store.get()
  const viewState = run.viewState.get()
  const { roundsPerSecond } = run.player.store.get()
  const oldName = branches[branch]?.name ?? null
  // A named branch is kept even if none of it has been played.
  if (oldName === null && !isLesson(scenario)) run.rename(branch, name)
  const restore = async (): Promise<void> => {
    // After a reload in the middle of a lesson, only the name identifies the branch.
    const own = run.store.get().branches.filter((one) => !isLesson(one.scenario))
    const saved = own.findLast((one) => one.name === name) ?? own.find((one) => one.id === branch)
    run.player.setSpeed(roundsPerSecond)
    if (saved === undefined) {
      await run.load({})
      return
    }
    run.rename(saved.id, saved.id === branch ? oldName : null)
    await run.switchBranch(saved.id)
    applyLessonView(run, viewState)
    const added = run.store.get().branches.slice(branches.length)
    if (added.every((one) => isLesson(one.scenario))) run.forget(branches.length, history.length)
  }
  return () => {
    const restoring = restore()
    pendingRestores.set(run, restoring)
    return restoring
  }
}

/** Returns whether two scenarios are equal. */
export function isSameScenario(one: Scenario, other: Scenario): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other)
}
