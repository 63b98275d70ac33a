import './notice.css'
import { useState } from 'react'
import { RoundButton } from '../controls/round-button.tsx'
import { useMessages } from '../messages.ts'

interface Props {
  /** A dismissed toast returns when this changes. */
  readonly subject: object | string
  readonly text: string
  readonly label: string
  act(): void
}

/** An offer with one action button. It stays until it is dismissed. */
export function Toast({ subject, text, label, act }: Props) {
  const { dismiss } = useMessages()
  const [dismissed, setDismissed] = useState<Props['subject']>()
  if (dismissed === subject) return null
  return (
    <div className="toast">
      <p>{text}</p>
      <button type="button" onClick={act}>
        {label}
      </button>
      <RoundButton icon="close" label={dismiss} onClick={() => setDismissed(subject)} />
    </div>
  )
}
