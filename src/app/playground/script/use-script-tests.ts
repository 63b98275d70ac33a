/** Hooks that test a script against the invariants and open a counterexample. */
import { useEffect, useState } from 'react'
import {
  type ScriptCheckRequest,
  type ScriptCheckResult,
  startScriptCheck,
} from '../../../experiments/page/script-check.ts'
import { useRun } from '../../../model/use-run.ts'
import { readDraft, settleDraft } from '../../../session/drafts.ts'
import type { Run } from '../../../session/session.ts'
import type { Diagnostic } from '../../../sim/core/diagnostic.ts'
import { compile } from '../../../sim/script/program.ts'

interface ScriptTests {
  /** The current script's results; null before it is tested. */
  readonly verdict: ScriptCheckResult | null
  /** Why the latest draft cannot be tested; null if it can, or before a test. */
  readonly diagnostic: Diagnostic | null
  /** The run that shows a violation. */
  readonly example: CounterexampleState
  /** Whether the test worker was lost. */
  readonly isLost: boolean
  start(): Promise<void>
}

/** Shown until the first results arrive. */
const EMPTY_VERDICT: ScriptCheckResult = { runs: 0, broken: [], isOver: false }

/**
 * Checks the page's script against the invariants in `runs` runs. The results are hidden when the script
 * changes.
 */
export function useScriptTests(
  run: Run,
  { runs, hasTrueClocks }: Omit<ScriptCheckRequest, 'scenario'>,
): ScriptTests {
  const text = useRun(run, ({ scenario }) => scenario.code?.text)
  const example = useCounterexample(run)
  const [request, setRequest] = useState<{ readonly text: string } | null>(null)
  const [result, setResult] = useState<ScriptCheckResult | 'lost' | null>(null)
  const [diagnostic, setDiagnostic] = useState<Diagnostic | null>(null)
  const isRequested = text !== undefined && request?.text === text
  useEffect(() => {
    if (request === null) return
    const { scenario } = run.store.get()
    const tests = startScriptCheck({ scenario, runs, hasTrueClocks }, (verdict) =>
      setResult(verdict ?? 'lost'),
    )
    return () => tests.end()
  }, [request, run, runs, hasTrueClocks])
  return {
    verdict: isRequested && result !== 'lost' ? result : null,
    diagnostic,
    example,
    isLost: isRequested && result === 'lost',
    async start() {
      const compileError = await loadScriptDraft(run, example.leave)
      setDiagnostic(compileError)
      const { code } = run.store.get().scenario
      // A new object, so that the same script can be tested again.
      setRequest(compileError || !code ? null : { text: code.text })
      setResult(EMPTY_VERDICT)
    },
  }
}

/**
 * Loads the editor's draft if it is not running yet, since the user means to test the code on screen. Calls
 * `leave` first to return from a counterexample to the user's own run. Returns the first compile error, or
 * null.
 */
async function loadScriptDraft(run: Run, leave: () => Promise<void>): Promise<Diagnostic | null> {
  const { code } = run.store.get().scenario
  if (!code) return null
  const draft = readDraft(code.text)
  const compiled = draft === null ? null : compile(draft, run.protocol)
  if (compiled?.ok === false) return compiled.diagnostics[0] ?? null
  await leave()
  const { scenario } = run.store.get()
  const text = draft ?? code.text
  if (text === scenario.code?.text) return null
  const opened = await run.load({ ...scenario, code: { ...(scenario.code ?? code), text } })
  if (opened.ok && draft !== null) settleDraft(scenario.protocol, code.text, draft)
  return null
}

export type ViolatedInvariant = ScriptCheckResult['broken'][number]

/** A run that violates an invariant. It replaces the user's own run until they go back. */
export interface CounterexampleState {
  /** The violated invariant; null while the user's own run is shown. */
  readonly invariant: string | null
  show(broken: ViolatedInvariant): Promise<void>
  leave(): Promise<void>
}

/** The invariant, and the branch to return to. */
interface Shown {
  readonly invariant: string
  readonly home: number
}

/** Switches between the user's own run and a counterexample. */
function useCounterexample(run: Run): CounterexampleState {
  const [shown, setShown] = useState<Shown | null>(null)
  const branch = useRun(run, (state) => state.branch)
  // Editing a counterexample creates a branch, which is still not the user's own run.
  const away = shown !== null && shown.home !== branch ? shown : null
  return {
    invariant: away?.invariant ?? null,
    async show({ invariant, scenario, tick, divergence, line }) {
      const home = away?.home ?? branch
      const opened = await run.load(scenario)
      if (!opened.ok) return
      setShown({ invariant, home })
      const first = line ?? divergence?.first ?? divergence?.second
      if (first) run.viewState.set({ selected: first.node })
      await run.player.seek(line?.position ?? (divergence?.tick ?? tick) + 1)
      run.viewState.set({ step: line && { position: line.position, step: line.step } })
    },
    async leave() {
      if (away) await run.switchBranch(away.home)
      setShown(null)
    },
  }
}
