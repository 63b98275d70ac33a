/** Keeps a slip of the hand from changing the run. */
import type { MouseEvent } from 'react'

/** For `onClickCapture`, where the first click of a double click puts another button under the pointer. */
export function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}
