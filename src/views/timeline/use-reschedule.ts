import { type PointerEvent, useCallback, useEffect, useRef, useState } from 'react'
import type { Action } from '../../core/scenario.ts'
import type { Span } from '../../core/span.ts'
import type { LaneEdits } from './lane-edits.ts'
import { type Grip, moved } from './reschedule.ts'

/** Where a bar is on the screen, and not yet in the run. */
export interface BarDraft {
  readonly key: number
  readonly next: Action
}

/** A bar as it is shown, and where it is taken hold of. */
export interface Hold {
  readonly key: number
  readonly span: Span
  readonly grip: Grip
}

export interface LaneScale {
  readonly pxPerTick: number
  readonly ticksPerRound: number
  readonly lastTick: number
}

export interface Reschedule {
  /** What is being moved. */
  readonly draft: BarDraft | null
  /** What a bar is to become, be it in the hand or let go and waiting for the run. */
  nextOf(key: number): Action | undefined
  /** Takes hold of something with the pointer. */
  grab(event: PointerEvent<HTMLElement>, hold: Hold): void
  drag(event: PointerEvent<HTMLElement>): void
  letGo(): void
  /** Whether the pointer that was let go has moved something, and so has not only clicked. */
  wasDrag(): boolean
  /** Moves something by the keyboard; it is let go after a while, or when the focus leaves it. */
  nudge(hold: Hold, rounds: number): void
  /** Does what was prepared. */
  commit(): void
  /** Leaves all as it was. */
  cancel(): void
}

/** A hand that trembles moves nothing. */
const SLACK_PX = 5
/** Several strokes of a key are one move. */
const PAUSE_MS = 700

/** Moves what is scheduled, by hand or key: at first only on the screen, and in the run when it is let go. */
export function useReschedule(edits: LaneEdits, scale: LaneScale): Reschedule {
  const [draft, setDraft] = useState<BarDraft | null>(null)
  const [waiting, setWaiting] = useState<readonly BarDraft[]>([])
  const held = useRef<(Hold & { readonly x: number }) | null>(null)
  const dragged = useRef(false)
  const timer = useRef(0)
  // The last move of a pointer may not have been rendered when it lets go.
  const moving = useRef<BarDraft | null>(null)

  const move = ({ key, span, grip }: Hold, ticks: number): void => {
    moving.current = { key, next: moved(span, grip, ticks, scale.lastTick) }
    setDraft(moving.current)
  }
  const cancel = useCallback((): void => {
    clearTimeout(timer.current)
    held.current = null
    setDraft(null)
    moving.current = null
  }, [])
  const commit = (): void => {
    const left = moving.current
    if (left === null) return
    cancel()
    setWaiting((all) => [...all, left])
    void edits.edit(left.key, left.next).finally(() => setWaiting((all) => all.filter((one) => one !== left)))
  }

  const drags = draft !== null
  useEffect(() => {
    if (!drags) return
    const hear = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return
      event.preventDefault()
      event.stopPropagation()
      cancel()
    }
    window.addEventListener('keydown', hear, { capture: true })
    return () => window.removeEventListener('keydown', hear, { capture: true })
  }, [drags, cancel])
  useEffect(() => () => clearTimeout(timer.current), [])

  return {
    draft,
    nextOf: (key) => [...waiting, draft].findLast((one) => one?.key === key)?.next,
    grab(event, hold) {
      if (event.button !== 0) return
      dragged.current = false
      commit()
      event.currentTarget.setPointerCapture(event.pointerId)
      held.current = { ...hold, x: event.clientX }
    },
    drag(event) {
      if (held.current === null) return
      const px = event.clientX - held.current.x
      if (Math.abs(px) > SLACK_PX) dragged.current = true
      if (!dragged.current) return
      // Whole rounds are what a class counts; with Alt the hand is as free as the run.
      const unit = event.altKey ? 1 : scale.ticksPerRound
      move(held.current, Math.round(px / scale.pxPerTick / unit) * unit)
    },
    letGo() {
      if (held.current && dragged.current) commit()
      held.current = null
    },
    wasDrag: () => dragged.current,
    nudge(hold, rounds) {
      move(hold, rounds * scale.ticksPerRound)
      clearTimeout(timer.current)
      timer.current = window.setTimeout(commit, PAUSE_MS)
    },
    commit,
    cancel,
  }
}
