/** Opens the lab, which is the playground with the user's own protocol and the editor. */

import { useEffect } from 'react'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import type { Session } from '../../../session/session.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { savedOrStarterScript } from '../../../views/code/editor/custom-script.ts'
import { openedScript, openScriptEditor, scriptEditor } from '../../../views/requests/script-editor.ts'
import { waitForLessonToClose } from '../../lessons/student-run.ts'
import { LAB, navigate, route, showsOwnRun, updateRoute } from '../../route.ts'
import { closeGuide } from '../guide/guide-state.ts'

/** As in the tests. */
const NODES = 6

export function useLabRoute(run: Session): void {
  const isAsked = useStore(route, (current) => showsOwnRun(current) && current.at === LAB)
  useEffect(() => {
    if (!isAsked) return
    updateRoute({ at: null })
    void openLab(run)
  }, [run, isAsked])
}

/** Puts a file's text into the editor of the script that is shown, or else into the lab's. It does not run yet. */
export async function openInEditor(run: Session, text: string): Promise<void> {
  const isShown = route.get().page === 'playground' && capabilitiesOf(run).hasTrace
  if (isShown && (scriptEditor.get().request || run.store.get().scenario.code)) openScriptEditor(run, 1)
  else {
    navigate({})
    if (!(await openLab(run))) return
  }
  openedScript.set({ text })
}

/** Returns whether the lab has opened. Undo returns to the run before it. */
async function openLab(run: Session): Promise<boolean> {
  await waitForLessonToClose(run)
  if (run.simulation?.protocol.name !== CUSTOM_PROTOCOL) {
    const scenario = { protocol: CUSTOM_PROTOCOL, nodes: NODES, code: savedOrStarterScript() }
    if (!(await run.load(scenario, { isUndoable: true, viewState: { twin: null } })).ok) return false
  }
  closeGuide()
  openScriptEditor(run, 1)
  return true
}
