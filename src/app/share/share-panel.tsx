import './share-panel.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { linkOf } from '../door/door.ts'
import { ShareEmbed } from './share-embed.tsx'
import { ShareFiles } from './share-files.tsx'
import { NoLink, ShareLink } from './share-link.tsx'
import { NO_WISH, ShareOptions } from './share-options.tsx'

interface Props {
  readonly run: Run
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
  close(): void
}

/** The share dialog: link, embed code, files and exports. */
export function SharePanel({ run, learn, close }: Props) {
  const { language } = useWords()
  const [options, setOptions] = useState(NO_WISH)
  const looks = run.looks.get()
  const link = linkOf(run, {
    ...(options.fromStart ? { tick: 0, digest: null } : {}),
    looks: {
      ...looks,
      caption: options.caption.trim() || looks.caption,
      language: options.inLanguage ? language : looks.language,
      present: options.present || looks.present,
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
