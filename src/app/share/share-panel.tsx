import './share-panel.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import { useLaterWords } from '../../ui/words.ts'
import { linkOf } from '../door/door.ts'
import { ShareEmbed } from './share-embed.tsx'
import { ShareFiles } from './share-files.tsx'
import { NoLink, ShareLink } from './share-link.tsx'
import { NO_WISH, ShareOptions } from './share-options.tsx'

interface Props {
  readonly run: Run
  /** Opens a lesson, or closes the one that is open. */
  learn(lesson: string | null): void
  close(): void
}

/** All the ways in which a run leaves the page, and comes back. */
export function SharePanel({ run, learn, close }: Props) {
  const { language } = useLaterWords()
  const [wish, setWish] = useState(NO_WISH)
  const looks = run.looks.get()
  const link = linkOf(run, {
    ...(wish.fromStart ? { tick: 0, digest: null } : {}),
    looks: {
      ...looks,
      caption: wish.caption.trim() || looks.caption,
      language: wish.inLanguage ? language : looks.language,
      present: wish.present || looks.present,
    },
  })
  return (
    <div className="share-dialog">
      {link.ok ? (
        <ShareLink link={link.value} options={<ShareOptions wish={wish} change={setWish} />} />
      ) : (
        <NoLink problem={link.problem} />
      )}
      {link.ok && <ShareEmbed link={link.value} />}
      <ShareFiles run={run} learn={learn} close={close} />
    </div>
  )
}
