import { useId, useState } from 'react'
import { useMessages } from '../../ui/words.ts'
import { embedHeightFor } from '../embed/height.ts'
import { CopyLine } from './copy-line.tsx'

interface ShareEmbedProps {
  readonly link: string
}

const DEFAULT_WIDTH = 800
const LIMITS = { min: 280, max: 2000, step: 20 }
/** The scale of the size preview. */
const SCALE = 1 / 8

/** Shows the iframe code that embeds this run, with a preview of its size. */
export function ShareEmbed({ link }: ShareEmbedProps) {
  const { embed, title } = useMessages()
  const [width, setWidth] = useState(DEFAULT_WIDTH)
  const [height, setHeight] = useState(embedHeightFor(DEFAULT_WIDTH))
  const [panel, setPanel] = useState(false)
  const id = useId()
  const url = new URL(link)
  url.search = panel ? '?embed=1' : '?embed=1&hide=panel'
  const src = url.href.replaceAll('&', '&amp;')
  const line = `<iframe src="${src}" width="${width}" height="${height}" style="border:0;max-width:100%" allow="clipboard-write; fullscreen" title="${title}"></iframe>`
  return (
    <section>
      <h3>{embed.heading}</h3>
      <p className="hint">{embed.help}</p>
      <div className="share-embed">
        <div className="fields">
          <label>
            {embed.width}{' '}
            <input
              type="number"
              {...LIMITS}
              value={width}
              onChange={(event) => {
                setWidth(event.target.valueAsNumber || DEFAULT_WIDTH)
                setHeight(embedHeightFor(event.target.valueAsNumber || DEFAULT_WIDTH))
              }}
            />
          </label>
          <label>
            {embed.height}{' '}
            <input
              type="number"
              {...LIMITS}
              value={height}
              onChange={(event) => setHeight(event.target.valueAsNumber || embedHeightFor(width))}
            />
          </label>
          <label htmlFor={id}>
            <input id={id} type="checkbox" checked={panel} onChange={() => setPanel(!panel)} /> {embed.panel}
          </label>
        </div>
        <div
          className="embed-preview"
          style={{ width: width * SCALE, height: height * SCALE }}
          aria-hidden="true"
        >
          {width} × {height}
        </div>
      </div>
      <CopyLine label={embed.line} text={line} copy={embed.copy} />
    </section>
  )
}
