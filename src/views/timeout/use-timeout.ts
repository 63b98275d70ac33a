/** Connects the timeout that a picture draws to the page's Timeout slider. */
import { useContext, useState } from 'react'
import { useStore } from '../../ui/hooks/use-store.ts'
import { LinkedViewContext } from '../compare/linked-views.ts'
import { type OfferedSlider, useShell } from '../shell.ts'

/** The parameter that a picture draws as a line, and its value in the run that is shown. */
export interface DrawnLimit {
  readonly name: string
  readonly value: number
}

export interface Timeout {
  /** The slider's value, with which the run may still be catching up. */
  readonly value: number
  /** Where to draw the line. During a hold it stays where the pointer put it, which may be between two values. */
  readonly line: number
  /** Null where the page offers no slider for this limit. */
  readonly slider: OfferedSlider | null
  /** Whether the user is at work on the timeout, by any control. The axes must then stay as they are. */
  readonly isHeld: boolean
  /** Null unless the line is where a pointer put it. */
  readonly placement: Placement | null
  place(placement: Placement | null): void
}

interface Placement {
  readonly line: number
  /** The value that the slider was given for it. */
  readonly value: number
  readonly isDragged: boolean
}

export function useTimeout(limit: DrawnLimit | undefined): Timeout {
  const { slider: offered, isHeld } = useStore(useShell().timeout)
  // The slider does not set the second run of a comparison.
  const isSecond = useContext(LinkedViewContext)?.side === 'there'
  const slider = offered && offered.range.name === limit?.name && !isSecond ? offered : null
  const value = slider?.value ?? limit?.value ?? 0
  const [latest, place] = useState<Placement | null>(null)
  if (latest && !(isHeld && slider)) place(null)
  // Undo, for example, may have changed the timeout since.
  const placement = latest?.isDragged || latest?.value === value ? latest : null
  return {
    value,
    line: placement?.line ?? value,
    slider,
    isHeld: isHeld && slider !== null,
    placement,
    place,
  }
}
