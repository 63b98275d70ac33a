/** The button that all copying goes through. */
import { useState } from 'react'
import { Announcement } from '../announcement.tsx'
import { useMessages } from '../messages.ts'
import { Dialog } from '../overlays/dialog.tsx'
import './copy-button.css'

interface Props {
  readonly label: string
  readonly className: string | undefined
  toText(): string
}

/** Copies a text to the clipboard. If the browser refuses, it shows the text for the user to copy. */
export function CopyButton({ label, className, toText }: Props) {
  const { share } = useMessages().recording
  const [copied, setCopied] = useState<{ readonly text: string; readonly count: number } | null>(null)
  const [isRefused, setRefused] = useState(false)
  const isCopied = copied !== null && copied.text === toText()
  const copy = async (button: HTMLElement): Promise<void> => {
    const text = toText()
    const isDone = await copyText(text, button)
    setCopied((last) => (isDone ? { text, count: (last?.count ?? 0) + 1 } : null))
    setRefused(!isDone)
  }
  return (
    <>
      <button type="button" className={className} onClick={(event) => void copy(event.currentTarget)}>
        {isCopied ? share.copied : label}
      </button>
      <span className="unseen" role="status">
        {isCopied && <Announcement serial={copied.count}>{share.copied}</Announcement>}
      </span>
      {isRefused && (
        <Dialog open heading={label} close={() => setRefused(false)}>
          <label className="copy-refused">
            {share.copyRefused}
            <textarea readOnly rows={8} value={toText()} onFocus={(event) => event.target.select()} />
          </label>
        </Dialog>
      )}
    </>
  )
}

/** Returns whether the text is now on the clipboard. */
async function copyText(text: string, button: HTMLElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    // Plain HTTP has no Clipboard API, and a frame may be denied it. The older command copies a selection.
    const field = document.createElement('textarea')
    Object.assign(field, { value: text, readOnly: true, className: 'unseen' })
    // While a modal dialog is open, nothing outside it can be selected.
    button.after(field)
    field.focus({ preventScroll: true })
    field.select()
    const isDone = document.execCommand('copy')
    button.focus({ preventScroll: true })
    field.remove()
    return isDone
  }
}
