/** Runs a script's tests. They go on while a lesson is open. */

import type { Page } from '../../../app/page.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { FailedTest } from '../../../session/share/file.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { customDeclarationOf, declarationForCode } from '../../../sim/core/user-code/custom-protocol.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { compile } from '../../../sim/script/program.ts'
import { settingValuesOf } from '../../../views/code/editor/custom-script.ts'
import { draftCode, runDraft } from '../../../views/code/editor/run-draft.ts'
import type { EditorState } from '../../../views/shell.ts'
import { TASKS } from '../../course/tasks.ts'
import type { GradeRequest } from '../grading/grade.ts'
import { LAB_TESTS } from '../grading/test-names.ts'
import { startScriptCheck } from '../worker/script-check.ts'
import { leaveFailingRun } from './failing-run.ts'
import { changeResults, SAVED_FAILURE, setResults } from './lab-state.ts'

/** Returns what the results depend on: the script, and the values of the settings that it declares. */
export function scriptKeyOf(scenario: Scenario): string {
  return JSON.stringify([scenario.code?.text, settingValuesOf(scenario)])
}

/** Identifies the script and its settings as they are in the editor. */
export function draftOf(run: RunHandle, editor: EditorState): string {
  const code = draftCode(run, editor)
  return JSON.stringify([code?.text, code?.declares?.settings])
}

/** Tests the script in the editor, as the fix for `task` if there is one. */
export async function runTests(page: Page, task?: string): Promise<void> {
  const { run, editor } = page
  const bench = task ?? run.protocol.name
  const draft = draftOf(run, editor.get())
  const diagnostic = await loadDraft(page)
  const { scenario } = run.store.get()
  const isTestable = diagnostic === null && scenario.code !== undefined
  const tested = isTestable ? scriptKeyOf(scenario) : null
  setResults(page, bench, { tested, draft, outcome: null, diagnostic, selected: null })
  startWorker(page, bench, isTestable ? { scenario, task } : null)
}

/** Shows the test of the file that has just been opened. Its reason and story come from running it again. */
export function openSavedFailure(page: Page, { name, task }: FailedTest): void {
  const { run } = page
  const { scenario } = run.store.get()
  const tests = LAB_TESTS.filter((test) => test === name)
  const isKnown =
    task === undefined
      ? tests.length > 0 && scenario.code?.declares
      : scenario.code && !scenario.code.declares && TASKS.some((one) => one.name === task)
  if (!isKnown) return
  const draft = draftOf(run, { ...page.editor.get(), code: null })
  const tested = scriptKeyOf(scenario)
  setResults(page, SAVED_FAILURE, { tested, draft, outcome: null, diagnostic: null, selected: name })
  void run.visit({ kind: 'failure', bench: SAVED_FAILURE, name })
  startWorker(page, SAVED_FAILURE, { scenario, task, tests, seed: scenario.seed })
  page.open({ kind: 'editor' })
}

/** By bench. */
function createWorkers(): Map<string, { end(): void }> {
  return new Map()
}

/** Ends the bench's earlier tests, and starts the new ones if there are any. */
function startWorker(page: Page, bench: string, request: GradeRequest | null): void {
  const workers = page.feature(createWorkers)
  workers.get(bench)?.end()
  if (request === null) return
  const worker = startScriptCheck(request, (result) => {
    changeResults(page, bench, { outcome: result ?? 'lost' })
    if (result && ('broken' in result ? result.isOver : result.tests.at(-1)?.status !== 'pending'))
      worker.end()
  })
  workers.set(bench, worker)
}

/** Returns to the user's own run, and loads the editor's draft if it is not running yet. Returns its first error. */
export async function loadDraft(page: Page): Promise<Diagnostic | null> {
  const { run, editor } = page
  const code = draftCode(run, editor.get())
  if (!code) return null
  const protocol = code.declares ? customDeclarationOf(code.declares) : run.protocol
  const compiled = compile(code.text, declarationForCode(protocol, code))
  if (!compiled.ok) return compiled.diagnostics[0] ?? null
  await leaveFailingRun(page)
  const running = run.store.get().scenario.code
  const edited = { ...code, members: running?.members ?? code.members }
  if (JSON.stringify(edited) !== JSON.stringify(running)) await runDraft(run, edited)
  return null
}
