/** The debugger's keys, which work anywhere around the code. */
import type { KeyboardEvent } from 'react'
import type { Stepper } from './use-stepper.ts'

/** `cursorLine` is the line of the text cursor. */
export function stepByKey(event: KeyboardEvent, stepper: Stepper | undefined, cursorLine: number): void {
  // Shift+F10 opens the context menu.
  if (!stepper || event.shiftKey || (event.key !== 'F9' && event.key !== 'F10')) return
  event.preventDefault()
  if (event.key === 'F9') stepper.line(-1)
  else if (event.ctrlKey || event.metaKey) stepper.run(cursorLine)
  else stepper.line(1)
}
