/** Opens the lab, which is the playground with the user's own protocol and the editor. */

import { useEffect } from 'react'
import { storedTextGuardOf } from '../../../app/embed/stored-text.ts'
import type { Page } from '../../../app/page.ts'
import { usePage } from '../../../app/page.ts'
import { closeGuide } from '../../../app/playground/guide/guide-state.ts'
import { LAB, showsOwnRun, waitForLessonToClose } from '../../../app/route.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { readOwnCode } from '../../../session/storage/drafts.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { savedOrStarterScript, savedSettingsFor } from '../../../views/code/editor/custom-script.ts'

/** As in the tests. */
const NODES = 6

export function useLabRoute(): void {
  const page = usePage()
  const isAsked = useStore(page.route, (current) => showsOwnRun(current) && current.at === LAB)
  useEffect(() => {
    if (!isAsked) return
    page.route.update({ at: null })
    void openLab(page)
  }, [page, isAsked])
}

/** Puts a file's text into the editor of the script that is shown, or else into the lab's. It does not run yet. */
export async function openInEditor(page: Page, text: string): Promise<void> {
  const { run, route, editor } = page
  const isShown = route.get().page === 'playground' && capabilitiesOf(run).hasTrace
  if (!isShown || (editor.get().line === null && !run.store.get().scenario.code)) {
    route.navigate({})
    if (!(await openLab(page))) return
  }
  page.open({ kind: 'editor', text })
}

/** Returns whether the lab has opened. Undo returns to the run before it. */
async function openLab(page: Page): Promise<boolean> {
  const { run } = page
  await waitForLessonToClose()
  if (run.simulation?.protocol.name !== CUSTOM_PROTOCOL) {
    if (readOwnCode() !== null) storedTextGuardOf(page).noteStoredRun()
    const code = savedOrStarterScript()
    const scenario = { protocol: CUSTOM_PROTOCOL, nodes: NODES, code, params: savedSettingsFor(code) }
    if (!(await run.load(scenario, { isUndoable: true, viewState: { twin: null } })).ok) return false
  }
  closeGuide(page.guide)
  page.open({ kind: 'editor' })
  return true
}
