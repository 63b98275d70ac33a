/** A modal dialog, centred or anchored at a point, and its loading placeholder. */
import { type MouseEvent, type ReactNode, useEffect, useId, useLayoutEffect, useRef } from 'react'
import { RoundButton } from '../controls/round-button.tsx'
import { isInUse } from '../focus.ts'
import { useMessages } from '../messages.ts'
import { keepBeside } from './floating.ts'
import './dialog.css'

interface Props {
  readonly heading: string
  readonly open: boolean
  readonly children: ReactNode
  /**
   * An extra class. With `at`, the dialog is anchored at that point and a click on the backdrop closes it.
   */
  readonly className?: string
  readonly at?: { readonly x: number; readonly y: number } | null
  close(): void
}

/** A modal dialog. Its children are mounted only while it is open, so their state resets each time. */
export function Dialog({ heading, open, children, className, at = null, close }: Props) {
  const { dialogs } = useMessages()
  const ref = useRef<HTMLDialogElement>(null)
  const id = useId()
  useEffect(() => {
    const dialog = ref.current
    if (!dialog || dialog.open === open) return
    // Focus the dialog itself: some browsers would show a focus ring on its first button even for mouse
    // users.
    dialog.autofocus = true
    // A link can open a dialog in a frame. While it is inert, opening it leaves the focus with the host page.
    dialog.inert = !isInUse()
    if (open) dialog.showModal()
    else dialog.close()
    dialog.inert = false
  }, [open])
  useLayoutEffect(() => {
    if (!ref.current || !open || at === null) return
    const point = { getBoundingClientRect: () => new DOMRect(at.x, at.y) }
    return keepBeside(point, ref.current, 'right-start')
  }, [at, open])
  const closeOnBackdropClick = (event: MouseEvent): void => {
    if (at !== null && event.target === ref.current) close()
  }
  const classes = [className, at === null ? '' : 'floating'].filter(Boolean).join(' ')
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes it, as it does any dialog.
    <dialog
      ref={ref}
      className={classes || undefined}
      aria-labelledby={id}
      onCancel={(event) => {
        // React also bubbles `cancel` from nested dialogs and from dismissed file pickers.
        if (event.target !== event.currentTarget) return
        event.preventDefault()
        close()
      }}
      // The `close` event can arrive after the dialog has been reopened.
      onClose={({ currentTarget }) => currentTarget.open || close()}
      onClick={closeOnBackdropClick}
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

/** The placeholder shown in a dialog while its content loads. */
export function DialogLoading() {
  const { later } = useMessages()
  return (
    <p className="dialog-meanwhile" role="status">
      {later.loading}
    </p>
  )
}
