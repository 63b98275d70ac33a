/** Says on the stage how to read the graph, where the legend does not. */
import { useLayoutEffect, useRef } from 'react'
import { useCluster } from '../../model/read.ts'
import type { SessionProps } from '../../session/session.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { MAX_HEIGHT_XL, MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { hasKeyRow, keyRow, pictureKey } from '../graph/picture-key.ts'

/** The key of a cluster with many nodes, between the picture and the caption. */
export function KeyRow({ run }: SessionProps) {
  const t = useMessages()
  const cluster = useCluster(run)
  if (!cluster || !hasKeyRow(cluster)) return null
  return (
    <div className="key-row">
      <p>
        <Names>{keyRow(cluster, run.viewState.get().arrange, t)}</Names>
      </p>
    </div>
  )
}

/** The key of a small cluster in a small window. */
export function KeyLine({ run }: SessionProps) {
  const t = useMessages()
  const cluster = useCluster(run)
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const isSmall = useMedia(MAX_HEIGHT_XL) || isNarrow
  if (!cluster || !isSmall || cluster.step || hasKeyRow(cluster)) return null
  return <UnderCaption text={pictureKey(cluster, run.viewState.get().arrange, t)[0]} />
}

/** Shows a line only while the caption leaves room for it, so that the stage keeps its size. */
function UnderCaption({ text }: { readonly text: string }) {
  const ref = useRef<HTMLParagraphElement>(null)
  useLayoutEffect(() => {
    const line = ref.current as HTMLElement
    const row = line.parentElement as HTMLElement
    const caption = row.querySelector('.caption-words') as HTMLElement
    const sizes = new ResizeObserver(() => {
      const spare = row.offsetHeight - caption.offsetHeight
      line.toggleAttribute('data-fits', line.offsetHeight > 0 && line.offsetHeight <= spare)
    })
    for (const element of [line, row, caption]) sizes.observe(element)
    return () => sizes.disconnect()
  }, [])
  return (
    <p className="key-line" ref={ref}>
      <Names>{text}</Names>
    </p>
  )
}
