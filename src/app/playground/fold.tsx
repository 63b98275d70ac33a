/** A section of the side panel that folds under its heading, and remembers it. */
import { type MouseEvent, type ReactNode, useState } from 'react'
import type { RunProps } from '../../session/session.ts'
import { readJson, save } from '../../session/storage/storage.ts'
import { FoldContent } from '../../views/panel/fold-content.tsx'

const KEY = 'gossip-playground-folds'

interface Props extends RunProps {
  /** The section's class, and its key in storage. */
  readonly name: 'original' | 'intro' | 'cluster-status' | 'event-log'
  readonly heading: string
  /** Holds until the user has opened or closed the section. */
  readonly isOpenByDefault: boolean
  readonly children: ReactNode
}

export function Fold({ run, name, heading, isOpenByDefault, children }: Props) {
  const [choice, setChoice] = useState<unknown>(() => Object(readJson(KEY))[name])
  const isOpen = typeof choice === 'boolean' ? choice : isOpenByDefault
  // The toggle event would not do, because it also fires when the default changes.
  const toggle = (event: MouseEvent): void => {
    event.preventDefault()
    setChoice(!isOpen)
    save(`${KEY} ${name}`, (storage) =>
      storage.setItem(KEY, JSON.stringify({ ...Object(readJson(KEY, storage)), [name]: !isOpen })),
    )
  }
  return (
    <details className={`fold ${name}`} open={isOpen}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button, by mouse and by key. */}
      <summary onClick={toggle}>
        <h2>{heading}</h2>
      </summary>
      <FoldContent run={run} isOpen={isOpen}>
        {children}
      </FoldContent>
    </details>
  )
}
