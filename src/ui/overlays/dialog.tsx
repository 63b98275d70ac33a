/** A modal dialog, centred or anchored at a point, and its loading placeholder. */
import {
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
} from 'react'
import { RoundButton } from '../controls/round-button.tsx'
import { useMessages } from '../messages.ts'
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
    if (open) dialog.showModal()
    else dialog.close()
  }, [open])
  useAnchoredPosition(ref, at, open)
  const closeOnBackdropClick = (event: MouseEvent): void => {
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

interface Point {
  readonly x: number
  readonly y: number
}

const MARGIN_PX = 8

/**
 * Positions an open dialog next to a point and keeps it in the viewport as it resizes. Sets `--x` and `--y`;
 * the style sheet decides whether to use them. Without a point the dialog keeps its default position.
 */
function useAnchoredPosition(ref: RefObject<HTMLElement | null>, at: Point | null, open: boolean): void {
  useLayoutEffect(() => {
    const dialog = ref.current
    if (!dialog || !open) return
    const position = (): void => {
      const { style, offsetWidth, offsetHeight } = dialog
      if (at === null) {
        style.removeProperty('--x')
        style.removeProperty('--y')
        return
      }
      const clampToViewport = (anchor: number, size: number, available: number): number =>
        Math.max(MARGIN_PX, Math.min(anchor + MARGIN_PX, available - size - MARGIN_PX))
      style.setProperty('--x', `${clampToViewport(at.x, offsetWidth, innerWidth)}px`)
      style.setProperty('--y', `${clampToViewport(at.y, offsetHeight, innerHeight)}px`)
    }
    const sizes = new ResizeObserver(position)
    sizes.observe(dialog)
    position()
    return () => sizes.disconnect()
  }, [ref, at, open])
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
