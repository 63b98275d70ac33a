import './share-panel.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { runLink } from '../door/door.ts'
import { ShareEmbed } from './share-embed.tsx'
import { ShareFiles } from './share-files.tsx'
import { NoLink, ShareLink } from './share-link.tsx'
import { DEFAULT_LINK_OPTIONS, ShareOptions } from './share-options.tsx'

interface Props {
  readonly run: Run
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
  close(): void
}

/** The share dialog: link, embed code, files and exports. */
export function SharePanel({ run, learn, close }: Props) {
  const { language } = useMessages()
  const [options, setOptions] = useState(DEFAULT_LINK_OPTIONS)
  const viewState = run.viewState.get()
  const link = runLink(run, {
    ...(options.fromStart ? { tick: 0, digest: null } : {}),
    looks: {
      ...viewState,
      caption: options.caption.trim() || viewState.caption,
      language: options.inLanguage ? language : viewState.language,
      present: options.present || viewState.present,
    },
  })
  return (
    <div className="share-dialog">
      {link.ok ? (
        <ShareLink link={link.value} options={<ShareOptions wish={options} change={setOptions} />} />
      ) : (
        <NoLink problem={link.problem} />
      )}
      {link.ok && <ShareEmbed link={link.value} />}
      <ShareFiles run={run} learn={learn} close={close} />
    </div>
  )
}
