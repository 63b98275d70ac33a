import { compile } from '../../code/program.ts'
import type { Diagnostic } from '../../core/complaint.ts'
import { readDraft, settleDraft } from '../../run/drafts.ts'
import type { Run } from '../../run/run.ts'

/**
 * Loads the editor's draft if it is not running yet, since the user means to test the code on screen. Calls
 * `leave` first to return from a counterexample to the user's own run. Returns the first compile error, or null.
 */
export async function loadScriptDraft(run: Run, leave: () => Promise<void>): Promise<Diagnostic | null> {
  const { code } = run.store.get().scenario
  if (!code) return null
  const draft = readDraft(code.text)
  const compiled = draft === null ? null : compile(draft, run.protocol)
  if (compiled?.ok === false) return compiled.complaints[0] ?? null
  await leave()
  const { scenario } = run.store.get()
  const text = draft ?? code.text
  if (text === scenario.code?.text) return null
  const opened = await run.load({ ...scenario, code: { ...(scenario.code ?? code), text } })
  if (opened.ok && draft !== null) settleDraft(scenario.protocol, code.text, draft)
  return null
}
