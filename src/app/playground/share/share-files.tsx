/** The share dialog's buttons that save the run, its trace or its picture. */

import { useId, useState } from 'react'
import { failureVisitOf } from '../../../features/lab/page/lab-state.ts'
import { lookUpLabel } from '../../../locales/label.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { comparisonManagerOf } from '../../../model/race/comparison-manager.ts'
import { describePairing } from '../../../model/race/pairing.ts'
import { useLiveOn } from '../../../model/use-run.ts'
import type { ExportFormat } from '../../../session/exports/export.ts'
import { EXPORTS } from '../../../session/exports/registry.ts'
import { SHIVIZ_PARSER, shiviz } from '../../../session/exports/shiviz.ts'
import { peek, type Run, type RunProps } from '../../../session/session.ts'
import { tableOf } from '../../../sim/core/members/holding.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { shownPictures } from '../../../views/canvas/stage-pictures.tsx'
import { usePage } from '../../page.ts'
import { download, runFileName } from './download.ts'
import { openAnyFiles } from './file-opener.ts'
import { FilePicker } from './file-picker.tsx'
import { layOutStage, pictureCanvas, pictureSvg } from './picture-export.ts'
import { CopyLine, SharePart } from './share-link.tsx'

/** Saves and opens run files. */
export function ShareFiles({ run, isOpenAtFirst }: RunProps & { readonly isOpenAtFirst: boolean }) {
  const page = usePage()
  const { share } = useMessages().recording
  const open = async (files: readonly File[]): Promise<void> => {
    page.close('share')
    await openAnyFiles(page, files)
  }
  const save = (): void => {
    const isLab = run.store.get().scenario.code?.declares !== undefined
    const name = isLab && failureVisitOf(run.store.get())?.name
    const text = run.fileText(name ? { name } : undefined)
    if (text.ok) download(runFileName(peek(run), 'json'), [text.value], 'application/json')
    // The error appears on the page, behind the dialog.
    else page.close('share')
  }
  return (
    <SharePart heading={share.file} isOpenAtFirst={isOpenAtFirst}>
      <p className="hint">{share.fileHelp}</p>
      <div className="row">
        <button type="button" onClick={save}>
          {share.save}
        </button>
        <FilePicker label={share.open} pick={(files) => void open(files)} />
      </div>
    </SharePart>
  )
}

/** Exports the trace for other tools. Each run of a comparison has its own buttons, under its name. */
export function ShareTrace({ run: handle }: RunProps) {
  const t = useMessages()
  const { share } = t.recording
  const run = useLiveOn(handle, ({ store }) => [store.get().scenario])
  const isTraced = capabilitiesOf(run).hasTrace
  const { comparison, otherRun } = useStore(comparisonManagerOf(run).store)
  const names = otherRun && comparison && describePairing(run, comparison, t)?.names
  const [exported, setExported] = useState('')
  const save = async (from: Run, format: ExportFormat): Promise<void> => {
    setExported(format.name)
    const extension = from === run ? format.extension : `compared.${format.extension}`
    download(runFileName(from, extension), await from.export(format), format.mime)
  }
  return (
    <SharePart heading={share.export}>
      <p className="hint">{isTraced ? share.exportHelp : t.errors['needs-trace']({})}</p>
      {(otherRun ? [run, otherRun] : [run]).map((one, side) => (
        <fieldset key={one === run ? 'here' : 'there'} className="row" disabled={!isTraced}>
          {names && <legend>{names[side]}</legend>}
          {EXPORTS.filter(({ needsMembers }) => !(needsMembers && tableOf(one.protocol))).map((each) => (
            <button key={each.name} type="button" onClick={() => void save(one, each)}>
              {lookUpLabel(t.exports, each.name)}
            </button>
          ))}
        </fieldset>
      ))}
      <div role="status">
        {exported === shiviz.name && (
          <>
            <p className="hint parser">{share.shivizParser}</p>
            <CopyLine label={share.shivizParser} text={SHIVIZ_PARSER} copy={share.copy} />
          </>
        )}
      </div>
    </SharePart>
  )
}

/** Sharp on a slide, whatever the screen. */
const PNG_PIXEL_RATIO = 2

/** Saves what the stage shows. */
export function SharePicture({ run }: RunProps) {
  const page = usePage()
  const t = useMessages()
  const { share } = t.recording
  const hintId = useId()
  const [wasTooEarly, setTooEarly] = useState(false)
  const views = new Set(shownPictures(useStore(page.pictures)).map(({ view }) => t.views.names[view] ?? view))
  const hint = views.size === 0 ? share.noPicture : share.pictureHelp([...views])
  const save = (format: 'svg' | 'png'): void => {
    const layout = layOutStage(peek(run), page.pictures.get(), 'settled', t)
    setTooEarly(layout === null)
    if (!layout) return
    const name = runFileName(peek(run), format)
    if (format === 'svg') download(name, [pictureSvg(layout)], 'image/svg+xml')
    else
      pictureCanvas(layout, PNG_PIXEL_RATIO).toBlob((image) => image && download(name, [image], image.type))
  }
  return (
    <SharePart heading={share.picture}>
      <p className="hint" id={hintId} aria-live="polite">
        {wasTooEarly ? share.notDrawn : hint}
      </p>
      <div className="row">
        {(['svg', 'png'] as const).map((format) => (
          <button
            key={format}
            type="button"
            disabled={views.size === 0}
            aria-describedby={hintId}
            onClick={() => save(format)}
          >
            {share[format]}
          </button>
        ))}
      </div>
    </SharePart>
  )
}
