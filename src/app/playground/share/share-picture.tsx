/** The share dialog's buttons that save what the stage shows. */
import { useId, useState } from 'react'
import { peek, type RunProps } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { shownPictures } from '../../../views/canvas/stage-pictures.tsx'
import { usePage } from '../../page.ts'
import { download, runFileName } from './download.ts'
import { layOutStage, pictureCanvas, pictureSvg } from './picture-export.ts'

/** Sharp on a slide, whatever the screen. */
const PNG_PIXEL_RATIO = 2

export function SharePicture({ run }: RunProps) {
  const page = usePage()
  const t = useMessages()
  const { share } = t.recording
  const hintId = useId()
  const [wasTooEarly, setTooEarly] = useState(false)
  const views = new Set(shownPictures(useStore(page.pictures)).map(({ view }) => t.views.names[view] ?? view))
  const hint = views.size === 0 ? share.noPicture : share.pictureHelp([...views])
  const save = (format: 'svg' | 'png'): void => {
    const layout = layOutStage(page.pictures.get(), 'settled', t)
    setTooEarly(layout === null)
    if (!layout) return
    const name = runFileName(peek(run), format)
    if (format === 'svg') download(name, [pictureSvg(layout)], 'image/svg+xml')
    else
      pictureCanvas(layout, PNG_PIXEL_RATIO).toBlob((image) => image && download(name, [image], image.type))
  }
  return (
    <section>
      <h3>{share.picture}</h3>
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
    </section>
  )
}
