import type { MouseEvent } from 'react'

/**
 * Ignores the second click of a double click. Use it as `onClickCapture` wherever the first click can move another
 * button under the pointer.
 */
export function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}
