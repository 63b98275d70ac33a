/** The share dialog's file and export buttons. */

import { lookUpLabel } from '../../../locales/label.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { EXPORTS } from '../../../session/exports/registry.ts'
import { SHIVIZ_PARSER } from '../../../session/exports/shiviz.ts'
import { peek, type RunHandle, type RunProps } from '../../../session/session.ts'
import { saveFile } from '../../../session/share/saving.ts'
import { tableOf } from '../../../sim/core/members/holding.ts'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { download, runFileName } from './download.ts'
import { openAnyFiles } from './file-opener.ts'
import { FilePicker } from './file-picker.tsx'

interface Props {
  readonly run: RunHandle
  close(): void
}

/** Saves and opens run files. */
export function ShareFiles({ run, close }: Props) {
  const page = usePage()
  const { share } = useMessages().recording
  const open = async (files: readonly File[]): Promise<void> => {
    close()
    await openAnyFiles(page, files)
  }
  const save = (): void => {
    const text = saveFile(run)
    if (text.ok) download(runFileName(peek(run), 'json'), [text.value], 'application/json')
    // The error appears on the page, behind the dialog.
    else close()
  }
  return (
    <section>
      <h3>{share.file}</h3>
      <p className="hint">{share.fileHelp}</p>
      <div className="row">
        <button type="button" onClick={save}>
          {share.save}
        </button>
        <FilePicker label={share.open} pick={(files) => void open(files)} />
      </div>
    </section>
  )
}

/** Exports the trace for other tools. */
export function ShareTrace({ run }: RunProps) {
  const t = useMessages()
  const { share } = t.recording
  const isTraced = capabilitiesOf(run).hasTrace
  return (
    <section>
      <h3>{share.export}</h3>
      <p className="hint">{isTraced ? share.exportHelp : t.errors['needs-trace']({})}</p>
      <div className="row">
        {EXPORTS.filter(({ needsMembers }) => !(needsMembers && tableOf(run.protocol))).map((each) => (
          <button
            key={each.name}
            disabled={!isTraced}
            type="button"
            onClick={async () =>
              download(runFileName(peek(run), each.extension), await run.export(each), each.mime)
            }
          >
            {lookUpLabel(t.exports, each.name)}
          </button>
        ))}
      </div>
      <p className="hint">
        {share.shivizParser} <code translate="no">{SHIVIZ_PARSER}</code>
      </p>
    </section>
  )
}
