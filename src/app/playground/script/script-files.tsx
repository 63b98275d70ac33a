/** Opens and saves the editor's script as a `.js` file. */
import './script-panel.css'
import type { Run, RunProps } from '../../../session/session.ts'
import { draftKeyOf, readDraft } from '../../../session/storage/drafts.ts'
import { withSettingsAsConstants } from '../../../sim/script/settings-as-constants.ts'
import { useMessages } from '../../../ui/messages.ts'
import { draftCode, editorContents, settingsFor } from '../../../views/code/editor/run-draft.ts'
import { download } from '../share/download.ts'
import { openAnyFiles } from '../share/file-opener.ts'
import { FilePicker } from '../share/file-picker.tsx'

export function ScriptFileButtons({ run }: RunProps) {
  const { files } = useMessages().codeView
  return (
    <>
      <FilePicker className="quiet" label={files.open} pick={(picked) => void openAnyFiles(run, picked)} />
      <button type="button" className="quiet" onClick={() => saveScript(run)}>
        {files.save}
      </button>
    </>
  )
}

/** Says that what is shared lacks the edits that have not run yet. */
export function UnrunEditsNote({ run }: RunProps) {
  const { files } = useMessages().codeView
  const { scenario } = run.store.get()
  const edited = editorContents.get().code ?? draftCode(run)
  // An old draft of a listing is no concern of someone who shares the built-in protocol.
  if (!edited) return null
  const hasOtherSettings = JSON.stringify(edited.declares) !== JSON.stringify(scenario.code?.declares)
  const draft = readDraft(draftKeyOf(scenario))
  if (!hasOtherSettings && (draft === null || draft === scenario.code?.text)) return null
  return (
    <div className="unrun-edits" role="status">
      <p>{files.notRun}</p>
      <button type="button" onClick={() => saveScript(run)}>
        {files.saveEdited}
      </button>
    </div>
  )
}

function saveScript(run: Run): void {
  const code = editorContents.get().code ?? draftCode(run)
  if (!code) return
  const { text, declares } = code
  const values = declares ? settingsFor(declares, run.store.get().scenario, run.registry) : {}
  download('gossip.js', [withSettingsAsConstants(text, declares?.settings ?? [], values)], 'text/javascript')
}
