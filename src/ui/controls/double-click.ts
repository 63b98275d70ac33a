import type { MouseEvent } from 'react'

/**
 * Ignores the second click of a double click. Use it as `onClickCapture` where even the same button must not act
 * twice.
 */
export function ignoreSecondClick(
  event: Pick<MouseEvent, 'detail' | 'preventDefault' | 'stopPropagation'>,
): void {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}

/**
 * Keeps a double click from pressing two controls, when its first click has replaced or renamed the one under the
 * pointer. Returns a function that removes the listener.
 */
export function guardDoubleClicks(): () => void {
  let first: { readonly control: Element | null; readonly text: string | undefined } | null = null
  const onClick = (event: globalThis.MouseEvent): void => {
    const control = controlAt(event.target)
    const text = control?.textContent
    if (event.detail < 2) first = { control, text }
    else if (first?.control && control && (control !== first.control || text !== first.text))
      ignoreSecondClick(event)
  }
  document.addEventListener('click', onClick, { capture: true })
  return () => document.removeEventListener('click', onClick, { capture: true })
}

function controlAt(target: EventTarget | null): Element | null {
  const control = target instanceof Element ? target.closest('button, a, summary, input, label') : null
  return control instanceof HTMLLabelElement ? control.control : control
}
