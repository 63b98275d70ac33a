/** The page's one kind of temporary message. */
import './notice.css'
import { type ReactNode, useState } from 'react'
import { RoundButton } from '../controls/round-button.tsx'
import { Icon } from '../icon.tsx'
import { useMessages } from '../messages.ts'

interface Props {
  readonly text: string
  /** A toast reports no problem, so it is not an alert. Put it in an element with the role `status`. */
  readonly isToast?: boolean
  /** A notice with a cause can be dismissed. It returns when the cause changes. */
  readonly cause?: object | string
  onDismiss?(): void
  /** The main button's text. */
  readonly label?: string
  act?(): void
  /** Further buttons. */
  readonly children?: ReactNode
}

export function Notice({ text, isToast, cause, onDismiss, label, act, children }: Props) {
  const t = useMessages()
  const [dismissed, setDismissed] = useState<Props['cause'] | null>(null)
  if (dismissed === cause) return null
  const dismiss = (): void => {
    setDismissed(cause)
    onDismiss?.()
  }
  return (
    <div className={isToast ? 'toast' : 'notice'} role={isToast ? undefined : 'alert'}>
      {!isToast && <Icon name="warning" />}
      {text && <p>{text}</p>}
      {act && (
        <button type="button" onClick={act}>
          {label}
        </button>
      )}
      {children}
      {cause !== undefined && <RoundButton icon="close" label={t.dismiss} onClick={dismiss} />}
    </div>
  )
}
