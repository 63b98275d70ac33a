/** Hands an edit to the playback controls while the editor is closed, as `PendingEdit` does while it is open. */
import { useLayoutEffect } from 'react'
import { type Page, usePage } from '../../../app/page.ts'
import { useRun } from '../../../model/use-run.ts'
import { useStored } from '../../../model/use-stored.ts'
import type { RunHandle } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { hasStoredEdit } from '../../../views/code/editor/run-draft.ts'
import { loadDraft } from './run-tests.ts'

export function useStoredEdit(run: RunHandle): void {
  const page = usePage()
  const isClosed = useStore(page.editor, ({ line }) => line === null)
  const scenario = useRun(run, (state) => state.wantedScenario)
  const isPending = useStored(() => isClosed && hasStoredEdit(scenario))
  useLayoutEffect(() => {
    if (!isPending) return
    page.editor.set({ runEdit: () => runStoredEdit(page) })
    return () => page.editor.set({ runEdit: null })
  }, [page, isPending])
}

/** Runs the edit, or opens the editor at its error. */
export async function runStoredEdit(page: Page): Promise<{ readonly ok: boolean }> {
  const error = await loadDraft(page)
  if (error) page.open({ kind: 'editor', line: error.line })
  return { ok: error === null && page.run.store.get().error === null }
}
