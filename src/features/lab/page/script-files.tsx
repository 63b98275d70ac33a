/** Opens and saves the editor's script as a `.js` file. */
import './script-panel.css'
import { useEffect } from 'react'
import { keyName } from '../../../app/keyboard/key-listener.ts'
import type { Page } from '../../../app/page.ts'
import { usePage } from '../../../app/page.ts'
import { download } from '../../../app/playground/share/download.ts'
import { openAnyFiles } from '../../../app/playground/share/file-opener.ts'
import { FilePicker } from '../../../app/playground/share/file-picker.tsx'
import type { RunProps } from '../../../session/session.ts'
import { draftKeyOf, readDraft } from '../../../session/storage/drafts.ts'
import { withSettingsAsConstants } from '../../../sim/script/settings-as-constants.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { SCRIPT_FILE_NAME } from '../../../views/code/editor/custom-script.ts'
import { draftCode, settingsFor } from '../../../views/code/editor/run-draft.ts'

export function ScriptFileButtons() {
  const page = usePage()
  const { files } = useMessages().codeView
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { ctrlKey, metaKey, altKey, shiftKey, repeat } = event
      if (keyName(event) !== 's' || !(ctrlKey || metaKey) || altKey || shiftKey) return
      // The browser would offer to save the page.
      event.preventDefault()
      if (!repeat) saveScript(page)
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [page])
  return (
    <>
      <FilePicker className="quiet" label={files.open} pick={(picked) => void openAnyFiles(page, picked)} />
      <button
        type="button"
        className="quiet"
        aria-keyshortcuts="Control+S Meta+S"
        onClick={() => saveScript(page)}
      >
        {files.save}
      </button>
    </>
  )
}

/** Says that what is shared lacks the edits that have not run yet. */
export function UnrunEditsNote({ run }: RunProps) {
  const page = usePage()
  const { files } = useMessages().codeView
  const { scenario } = run.store.get()
  const editor = useStore(page.editor)
  const edited = editor.code ?? draftCode(run, editor)
  // An old draft of a listing is no concern of someone who shares the built-in protocol.
  if (!edited) return null
  const hasOtherSettings = JSON.stringify(edited.declares) !== JSON.stringify(scenario.code?.declares)
  const draft = readDraft(draftKeyOf(scenario))
  if (!hasOtherSettings && (draft === null || draft === scenario.code?.text)) return null
  return (
    <div className="unrun-edits" role="status">
      <p>{files.notRun}</p>
      <button type="button" onClick={() => saveScript(page)}>
        {files.saveEdited}
      </button>
    </div>
  )
}

function saveScript({ run, editor }: Page): void {
  const code = editor.get().code ?? draftCode(run, editor.get())
  if (!code) return
  const { text, declares } = code
  const values = declares ? settingsFor(declares, run.store.get().scenario, run.registry) : {}
  download(
    SCRIPT_FILE_NAME,
    [withSettingsAsConstants(text, declares?.settings ?? [], values)],
    'text/javascript',
  )
}
