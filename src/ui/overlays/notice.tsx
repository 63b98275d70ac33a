/** The alert component that the page's notices share. */
import './notice.css'
import type { ReactNode } from 'react'
import { Icon } from '../icon.tsx'

interface Props {
  readonly text: string
  readonly label: string
  act(): void
  /** Further buttons. */
  readonly children?: ReactNode
}

/** An alert with one action button. */
export function Notice({ text, label, act, children }: Props) {
  return (
    <div className="notice" role="alert">
      <Icon name="warning" />
      <p>{text}</p>
      <button type="button" onClick={act}>
        {label}
      </button>
      {children}
    </div>
  )
}
