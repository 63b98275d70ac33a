import { useEffect, useState } from 'react'
import type { Diagnostic } from '../../core/complaint.ts'
import {
  type ScriptCheckRequest,
  type ScriptCheckResult,
  startScriptCheck,
} from '../../lab/page/trying-text.ts'
import type { Run } from '../../run/run.ts'
import { useRun } from '../../views/use-run.ts'
import { loadScriptDraft } from './run-draft.ts'
import { type CounterexampleState, useCounterexample } from './use-example.ts'

export interface ScriptTests {
  /** The current script's results; null before it is tested. */
  readonly verdict: ScriptCheckResult | null
  /** Why the latest draft cannot be tested; null if it can, or before a test. */
  readonly complaint: Diagnostic | null
  /** The run that shows a violation. */
  readonly example: CounterexampleState
  /** Whether the test worker was lost. */
  readonly isLost: boolean
  start(): Promise<void>
}

/** Shown until the first results arrive. */
const EMPTY_VERDICT: ScriptCheckResult = { runs: 0, broken: [], isOver: false }

/** Checks the page's script against the invariants in `runs` runs. The results are hidden when the script changes. */
export function useScriptTests(
  run: Run,
  { runs, hasTrueClocks }: Omit<ScriptCheckRequest, 'scenario'>,
): ScriptTests {
  const text = useRun(run, ({ scenario }) => scenario.code?.text)
  const example = useCounterexample(run)
  const [request, setRequest] = useState<{ readonly text: string } | null>(null)
  const [result, setResult] = useState<ScriptCheckResult | 'lost' | null>(null)
  const [complaint, setComplaint] = useState<Diagnostic | null>(null)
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
    complaint,
    example,
    isLost: isRequested && result === 'lost',
    async start() {
      const compileError = await loadScriptDraft(run, example.leave)
      setComplaint(compileError)
      const { code } = run.store.get().scenario
      // A new object, so that the same script can be tested again.
      setRequest(compileError || !code ? null : { text: code.text })
      setResult(EMPTY_VERDICT)
    },
  }
}
