/** Reads the results that belong to the page's script. */

import { usePage } from '../../../app/page.ts'
import { useRun } from '../../../model/use-run.ts'
import { useStored } from '../../../model/use-stored.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { RunState, Visit } from '../../../session/state.ts'
import { readOwnCode } from '../../../session/storage/drafts.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { draftCode } from '../../../views/code/editor/run-draft.ts'
import type { EditorState } from '../../../views/shell.ts'
import type { Grade } from '../grading/grade.ts'
import type { ScriptCheckResult } from '../worker/script-check.ts'
import { failureVisitOf, type LabState, labOf, SAVED_FAILURE } from './lab-state.ts'
import { draftOf, scriptKeyOf } from './run-tests.ts'

export interface ScriptTests {
  readonly bench: string
  /** The results so far of a task or a protocol of its own. */
  readonly grade: Grade | null
  /** The results so far of an edited listing. */
  readonly check: ScriptCheckResult | null
  readonly selected: string | null
  readonly isTesting: boolean
  /** Whether the script or its settings have changed since they were tested. */
  readonly isOutOfDate: boolean
  /** Why the latest draft cannot be tested; null if it can, or before a test. */
  readonly diagnostic: Diagnostic | null
  /** Null while the user's own run is shown. */
  readonly visit: Visit | null
  /** Whether the test worker was lost. */
  readonly isLost: boolean
}

/** Returns the tests of the page's script, as the fix for `task` if there is one. */
export function useScriptTests(run: RunHandle, task?: string): ScriptTests {
  const page = usePage()
  const lab = useStore(labOf(page))
  const editor = useStore(page.editor)
  const state = useRun(run, (all) => all)
  return useStored(() => readScriptTests(run, { lab, editor, state }, task))
}

interface Stores {
  readonly lab: LabState
  readonly editor: EditorState
  readonly state: RunState
}

export function readScriptTests(run: RunHandle, { lab, editor, state }: Stores, task?: string): ScriptTests {
  const { scenario } = state
  const visit = failureVisitOf(state)
  const bench = task ?? (visit?.bench === SAVED_FAILURE ? SAVED_FAILURE : scenario.protocol)
  const results = lab.results[bench]
  const isRunning = results?.tested === scriptKeyOf(scenario)
  const isSameDraft = results?.draft === draftOf(run, editor)
  const isChanged = results !== undefined && (!isSameDraft || (results.tested !== null && !isRunning))
  // An old grade stays, because its hint is needed during the edit. But it says nothing about someone else's script.
  const isUsersOwn = task !== undefined || draftCode(run, editor)?.text === readOwnCode()?.text
  const isOutOfDate = isChanged && (isRunning || isUsersOwn)
  const outcome = isChanged && !isOutOfDate ? null : results?.outcome
  const shown = outcome === 'lost' ? null : outcome
  const grade = shown && 'tests' in shown ? { ...shown, passed: shown.passed && !isChanged } : null
  const check = isRunning && shown && 'broken' in shown ? shown : null
  const isPending = outcome === null || check?.isOver === false || grade?.tests.at(-1)?.status === 'pending'
  return {
    bench,
    grade,
    check,
    selected: results?.selected ?? null,
    isTesting: isRunning && isPending && !isChanged,
    isOutOfDate,
    diagnostic: isChanged ? null : (results?.diagnostic ?? null),
    visit,
    isLost: isRunning && outcome === 'lost',
  }
}
