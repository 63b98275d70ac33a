import './dialog.css'
import { type MouseEvent, type ReactNode, useEffect, useId, useRef } from 'react'
import { RoundButton } from './round-button.tsx'
import { usePlace } from './use-place.ts'
import { useWords } from './words.ts'

interface Props {
  readonly heading: string
  readonly open: boolean
  readonly children: ReactNode
  /** A class of its own. A dialog with a point stands there, and a click beside it closes it. */
  readonly className?: string
  readonly at?: { readonly x: number; readonly y: number } | null
  close(): void
}

/** A dialog over the page. What is in it is there only while it is open, so it begins anew each time. */
export function Dialog({ heading, open, children, className, at = null, close }: Props) {
  const { dialogs } = useWords()
  const ref = useRef<HTMLDialogElement>(null)
  const id = useId()
  useEffect(() => {
    const dialog = ref.current
    if (!dialog || dialog.open === open) return
    // It takes the focus itself: some browsers would draw a ring around its first button, though nobody used a key.
    dialog.autofocus = true
    if (open) dialog.showModal()
    else dialog.close()
  }, [open])
  usePlace(ref, at, open)
  const closeBeside = (event: MouseEvent): void => {
    if (at !== null && event.target === ref.current) close()
  }
  const classes = [className, at === null ? '' : 'placed'].filter(Boolean).join(' ')
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes it, as it does any dialog.
    <dialog
      ref={ref}
      className={classes || undefined}
      aria-labelledby={id}
      onCancel={(event) => {
        // React also tells of a dialog within this one, and of a choice of files that was given up.
        if (event.target !== event.currentTarget) return
        event.preventDefault()
        close()
      }}
      // Word of a dialog that was closed may come when it is open again.
      onClose={({ currentTarget }) => currentTarget.open || close()}
      onClick={closeBeside}
    >
      {open && (
        <>
          <div className="dialog-head">
            <h2 id={id}>{heading}</h2>
            <RoundButton icon="close" label={dialogs.close} onClick={close} />
          </div>
          {children}
        </>
      )}
    </dialog>
  )
}
