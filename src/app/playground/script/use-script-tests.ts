/** Hooks that test a script and open a counterexample. */
import { useEffect, useState } from 'react'
import type { FailingCase } from '../../../experiments/grading/failing-case.ts'
import type { Grade } from '../../../experiments/grading/grade.ts'
import { type ScriptCheckResult, startScriptCheck } from '../../../experiments/page/script-check.ts'
import { useRun } from '../../../model/use-run.ts'
import { useStored } from '../../../model/use-stored.ts'
import type { RunHandle } from '../../../session/session.ts'
import { saveDraft } from '../../../session/storage/drafts.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { customDeclarationOf } from '../../../sim/core/user-code/custom-protocol.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { compile } from '../../../sim/script/program.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { draftCode, runDraft } from '../../../views/code/editor/run-draft.ts'
import type { EditorState } from '../../../views/shell.ts'
import type { Page } from '../../page.ts'
import { usePage } from '../../page.ts'

/** Returns what the results depend on: the script, and the values of the settings that it declares. */
function subjectOf({ code, params }: Scenario): string {
  return JSON.stringify([code?.text, code?.declares?.settings.map(({ name }) => params[name])])
}

/** Identifies the script and its settings as they are in the editor. */
function draftOf(run: RunHandle, editor: EditorState): string {
  const code = draftCode(run, editor)
  return JSON.stringify([code?.text, code?.declares?.settings])
}

export interface ScriptTests {
  /** The results so far of a task or a protocol of its own. */
  readonly grade: Grade | null
  /** The results so far of an edited listing. */
  readonly verdict: ScriptCheckResult | null
  readonly isTesting: boolean
  /** Whether the script has changed since it was tested. */
  readonly isOutOfDate: boolean
  /** Why the latest draft cannot be tested; null if it can, or before a test. */
  readonly diagnostic: Diagnostic | null
  /** The run that shows a violation. */
  readonly example: CounterexampleState
  /** Whether the test worker was lost. */
  readonly isLost: boolean
  start(): Promise<void>
}

/** Tests the page's script, as the fix for `task` if there is one. */
export function useScriptTests(run: RunHandle, task?: string): ScriptTests {
  const page = usePage()
  const subject = useRun(run, ({ scenario }) => subjectOf(scenario))
  const example = useCounterexample(run)
  const [request, setRequest] = useState<{ readonly scenario: Scenario } | null>(null)
  const [result, setResult] = useState<Grade | ScriptCheckResult | 'lost' | null>(null)
  const [diagnostic, setDiagnostic] = useState<Diagnostic | null>(null)
  useEffect(() => {
    if (request === null) return
    const tests = startScriptCheck({ ...request, task }, (latest) => setResult(latest ?? 'lost'))
    return () => tests.end()
  }, [request, task])
  const [testedDraft, setTestedDraft] = useState<string | null>(null)
  const editor = useStore(page.editor)
  const draft = useStored(() => draftOf(run, editor))
  const isRunning = request !== null && subjectOf(request.scenario) === subject
  const isOutOfDate = testedDraft !== null && (testedDraft !== draft || (request !== null && !isRunning))
  const shown = result === 'lost' ? null : result
  // An old grade stays, because its hint is needed during the edit.
  const grade = shown && 'tests' in shown ? { ...shown, passed: shown.passed && !isOutOfDate } : null
  const verdict = isRunning && shown && 'broken' in shown ? shown : null
  const isPending = result === null || verdict?.isOver === false || grade?.tests.at(-1)?.status === 'pending'
  return {
    grade,
    verdict,
    isTesting: isRunning && isPending && !isOutOfDate,
    isOutOfDate,
    diagnostic: isOutOfDate ? null : diagnostic,
    example,
    isLost: isRunning && result === 'lost',
    async start() {
      const tested = draftOf(run, page.editor.get())
      const compileError = await loadScriptDraft(page, example.leave)
      setTestedDraft(tested)
      setDiagnostic(compileError)
      const { scenario } = run.store.get()
      // A new object, so that the same script can be tested again.
      setRequest(compileError || !scenario.code ? null : { scenario })
      setResult(null)
    },
  }
}

/**
 * Loads the editor's draft if it is not running yet, since the user means to test the code on screen. Calls
 * `leave` first to return from a counterexample to the user's own run. Returns the first compile error, or
 * null.
 */
async function loadScriptDraft(
  { run, editor }: Page,
  leave: () => Promise<void>,
): Promise<Diagnostic | null> {
  const code = draftCode(run, editor.get())
  if (!code) return null
  const compiled = compile(code.text, code.declares ? customDeclarationOf(code.declares) : run.protocol)
  if (!compiled.ok) return compiled.diagnostics[0] ?? null
  await leave()
  const running = run.store.get().scenario.code
  const edited = { ...code, members: running?.members ?? code.members }
  if (JSON.stringify(edited) !== JSON.stringify(running)) await runDraft(run, edited)
  return null
}

export type ViolatedInvariant = ScriptCheckResult['broken'][number]

/** A run that fails a test or violates an invariant. It replaces the user's own run until they go back. */
export interface CounterexampleState {
  /** The test or the invariant; null while the user's own run is shown. */
  readonly name: string | null
  show(broken: ViolatedInvariant): Promise<void>
  showCase(name: string, failure: FailingCase): Promise<void>
  leave(): Promise<void>
}

/** The test or the invariant, and the branch to return to. */
interface Shown {
  readonly name: string
  readonly home: number
}

/** Switches between the user's own run and a counterexample. */
function useCounterexample(run: RunHandle): CounterexampleState {
  const page = usePage()
  const [shown, setShown] = useState<Shown | null>(null)
  const branch = useRun(run, (state) => state.branch)
  // Editing a counterexample creates a branch, which is still not the user's own run.
  const away = shown !== null && shown.home !== branch ? shown : null
  const open = async (name: string, scenario: Scenario): Promise<boolean> => {
    // Otherwise a run that was never played would be discarded, and there would be no way back.
    const opened = await run.load(scenario, { isUndoable: true })
    if (opened.ok) setShown({ name, home: away?.home ?? branch })
    return opened.ok
  }
  return {
    name: away?.name ?? null,
    async showCase(name, { scenario, finding }) {
      if (!(await open(name, scenario))) return
      run.viewState.dispatch({ type: 'select', node: finding.node })
      if ('member' in finding) run.viewState.dispatch({ type: 'highlight', member: finding.member })
      await run.player.seek(finding.tick + 1)
    },
    async show({ invariant, scenario, tick, divergence, line }) {
      if (!(await open(invariant, scenario))) return
      const first = line ?? divergence?.first ?? divergence?.second
      if (first) run.viewState.dispatch({ type: 'select', node: first.node })
      await run.player.seek(line?.position ?? (divergence?.tick ?? tick) + 1)
      run.viewState.set({ step: line && { position: line.position, step: line.step } })
    },
    async leave() {
      if (away) {
        // The script may have been edited and run meanwhile, and must not turn back into the old one.
        const home = run.store.get().branches[away.home]?.scenario.code?.text
        const text = draftCode(run, page.editor.get())?.text
        if (home !== undefined && text !== undefined && text !== home) saveDraft(home, text, home)
        await run.switchBranch(away.home)
      }
      setShown(null)
    },
  }
}
