/** Opens the run in which a script fails, and returns to the user's own. */

import type { Page } from '../../../app/page.ts'
import { waitForLessonToClose } from '../../../app/route.ts'
import { stepAtCursor } from '../../../model/simulated/current-step.ts'
import { peek } from '../../../session/session.ts'
import { isMessage } from '../../../session/steps/happenings.ts'
import { saveDraft } from '../../../session/storage/drafts.ts'
import { settingValuesOf } from '../../../views/code/editor/custom-script.ts'
import { draftCode } from '../../../views/code/editor/run-draft.ts'
import { failureViewAt } from '../failure-view.ts'
import type { FailingCase } from '../grading/failing-case.ts'
import type { ScriptCheckResult } from '../worker/script-check.ts'
import { failureVisitOf, labOf } from './lab-state.ts'

export type ViolatedInvariant = ScriptCheckResult['broken'][number]

/** Opens a failing case on a step, by default the deciding one, with the script beside it. */
export async function showCase(
  page: Page,
  bench: string,
  name: string,
  failure: FailingCase,
  position = failure.position,
): Promise<void> {
  const { run, editor } = page
  const { selected, focus, step } = failureViewAt(failure, position)
  const { scenario } = failure
  if (!(await run.visit({ kind: 'failure', bench, name, scenario, tick: position }))) return
  // A task's Code view shows the script already.
  if (editor.get().line === null && run.viewState.get().view !== 'code') page.open({ kind: 'editor' })
  run.viewState.dispatch({ type: 'follow', update: null })
  run.viewState.dispatch({ type: 'select', node: selected })
  run.viewState.dispatch({ type: 'highlight', member: focus })
  run.viewState.set({ step })
  await (isCallAt(failure, position) ? showCall(page, position) : run.player.seek(position))
}

const FAULTS = ['killed', 'restarted', 'node-restarted', 'split', 'healed']

/** A fault has no step, and neither has what ends a run. */
export function isCallAt({ story, finding }: FailingCase, position: number): boolean {
  if ('limit' in finding || finding.code === 'error') return false
  return !story?.moments.some((moment) => moment.position === position && FAULTS.includes(moment.kind))
}

/** Shows the call that ends at a position as a step. */
export async function showCall({ run }: Page, position: number): Promise<void> {
  run.player.setFollowsFocus(true)
  await run.player.showStep({ tick: Math.ceil(position) - 1, position })
  // The focus member's steps join similar messages, and the graph draws the merge only of a single one.
  const [first, second] = stepAtCursor(peek(run))?.happenings ?? []
  if (first && second && isMessage(first)) run.player.setFollowsFocus(false)
}

export async function showViolation(page: Page, bench: string, broken: ViolatedInvariant): Promise<void> {
  const { run } = page
  const { invariant, scenario, tick, divergence, line } = broken
  if (!(await run.visit({ kind: 'failure', bench, name: invariant, scenario }))) return
  const first = line ?? divergence?.first ?? divergence?.second
  if (first) run.viewState.dispatch({ type: 'select', node: first.node })
  await run.player.seek(line?.position ?? (divergence?.tick ?? tick) + 1)
  run.viewState.set({ step: line && { position: line.position, step: line.step } })
}

/** Returns to the user's own run. Whatever they have done to the script or its settings meanwhile goes with them. */
export async function leaveFailingRun(page: Page): Promise<void> {
  const { run, editor } = page
  const visit = failureVisitOf(run.store.get())
  if (!visit) return
  const { scenario, branches } = run.store.get()
  const home = visit.home === null ? undefined : branches[visit.home]?.scenario
  const homeText = home?.code?.text
  const text = draftCode(run, editor.get())?.text
  if (homeText !== undefined && text !== undefined && text !== homeText) saveDraft(homeText, text, homeText)
  await run.leave('failure')
  if (!home) return
  const changed = Object.entries(settingValuesOf(scenario)).filter(
    ([name, value]) => name in home.params && home.params[name] !== value,
  )
  if (changed.length > 0)
    await run.load({ ...home, params: { ...home.params, ...Object.fromEntries(changed) } })
}

/** Opens the editor again if a lesson has closed it. */
export async function reopenEditor(page: Page): Promise<void> {
  const lab = labOf(page)
  if (!lab.get().reopensEditor) return
  await waitForLessonToClose()
  if (page.route.get().lesson !== null) return
  lab.set({ reopensEditor: false })
  if (page.run.store.get().scenario.code && page.editor.get().line === null) page.editor.set({ line: 1 })
}
