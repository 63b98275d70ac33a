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
  /** Where to draw the line. During a drag that is at the pointer, which may be between two values. */
  readonly line: number
  /** The timeout for which to lay out the axis. It stays while the handle moves the line, so that nothing else moves. */
  readonly axis: number
  /** Null where the page offers no slider for this limit. */
  readonly slider: OfferedSlider | null
  readonly isDragged: boolean
  /** Records that the handle has given the slider a value, from a pointer at `line` or else from a key or a release. */
  note(value: number, line?: number): void
}

/** The handle's latest move. It is forgotten when the timeout is changed in another way. */
interface Move {
  readonly value: number
  readonly line: number | undefined
  readonly axis: number
}

/** With `refits`, the axis stays only during a drag. */
export function useTimeout(limit: DrawnLimit | undefined, { refits = false } = {}): Timeout {
  const offered = useStore(useShell().timeout, ({ slider }) => slider)
  // The slider does not set the second run of a comparison.
  const isSecond = useContext(LinkedViewContext)?.side === 'there'
  const slider = offered && offered.range.name === limit?.name && !isSecond ? offered : null
  const value = slider?.value ?? limit?.value ?? 0
  const [move, setMove] = useState<Move | null>(null)
  const [seen, setSeen] = useState(value)
  const isDragged = move?.line !== undefined
  if (seen !== value) {
    setSeen(value)
    if (move?.value !== value && !isDragged) setMove(null)
  }
  if (move && !slider) setMove(null)
  const kept = move && !refits ? move.axis : 0
  const axis = isDragged ? move.axis : Math.max(kept, limit?.value ?? 0)
  return {
    value,
    line: move?.line ?? value,
    axis,
    slider,
    isDragged,
    note: (next, line) => setMove({ value: next, line, axis }),
  }
}
