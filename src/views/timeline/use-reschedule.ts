/** Dragging and keyboard editing of the bars on the timeline's lanes. */
import { type PointerEvent, useCallback, useEffect, useRef, useState } from 'react'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { Action } from '../../sim/core/scenario.ts'
import type { LaneEdits } from './lane-edits.ts'
import { type Grip, rescheduledAction } from './scheduled-action.ts'

/** A bar's new position, not yet applied to the run. */
interface BarDraft {
  readonly key: number
  readonly next: Action
}

/** A bar and the part of it that is being dragged. */
export interface BarGrab {
  readonly key: number
  readonly activeFault: ActiveFault
  readonly grip: Grip
}

interface LaneScale {
  readonly pxPerTick: number
  readonly ticksPerRound: number
  readonly lastTick: number
}

export interface Reschedule {
  /** The edit in progress. */
  readonly draft: BarDraft | null
  /** Returns a bar's new action while it is being dragged or its edit is pending. */
  nextOf(key: number): Action | undefined
  /** Starts a drag. */
  grab(event: PointerEvent<HTMLElement>, hold: BarGrab): void
  drag(event: PointerEvent<HTMLElement>): void
  release(): void
  /** Whether the last pointer interaction was a drag rather than a click. */
  wasDrag(): boolean
  /** Moves a bar by keyboard. The edit is committed after a pause or on blur. */
  nudge(hold: BarGrab, rounds: number): void
  /** Applies the edit in progress. */
  commit(): void
  /** Discards the edit in progress. */
  cancel(): void
}

/** Smaller movements count as a click. */
const DRAG_THRESHOLD_PX = 5
/** Key presses within this interval form one edit. */
const KEY_COMMIT_DELAY_MS = 700

/** Previews a move or resize on screen, and applies it to the run on release. */
export function useReschedule(edits: LaneEdits, scale: LaneScale): Reschedule {
  const [draft, setDraft] = useState<BarDraft | null>(null)
  const [pending, setPending] = useState<readonly BarDraft[]>([])
  const held = useRef<(BarGrab & { readonly x: number }) | null>(null)
  const dragged = useRef(false)
  const timer = useRef(0)
  // A ref, because the last pointer move may not have rendered before the release.
  const moving = useRef<BarDraft | null>(null)

  const move = ({ key, activeFault, grip }: BarGrab, ticks: number): void => {
    moving.current = { key, next: rescheduledAction(activeFault, grip, ticks, scale.lastTick) }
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
    setPending((all) => [...all, left])
    void edits.edit(left.key, left.next).finally(() => setPending((all) => all.filter((one) => one !== left)))
  }

  const isDragging = draft !== null
  useEffect(() => {
    if (!isDragging) return
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return
      event.preventDefault()
      event.stopPropagation()
      cancel()
    }
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => window.removeEventListener('keydown', onKeyDown, { capture: true })
  }, [isDragging, cancel])
  useEffect(() => () => clearTimeout(timer.current), [])

  return {
    draft,
    nextOf: (key) => [...pending, draft].findLast((one) => one?.key === key)?.next,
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
      if (Math.abs(px) > DRAG_THRESHOLD_PX) dragged.current = true
      if (!dragged.current) return
      // Snap to whole rounds, or to ticks with Alt.
      const unit = event.altKey ? 1 : scale.ticksPerRound
      move(held.current, Math.round(px / scale.pxPerTick / unit) * unit)
    },
    release() {
      if (held.current && dragged.current) commit()
      held.current = null
    },
    wasDrag: () => dragged.current,
    nudge(hold, rounds) {
      move(hold, rounds * scale.ticksPerRound)
      clearTimeout(timer.current)
      timer.current = window.setTimeout(commit, KEY_COMMIT_DELAY_MS)
    },
    commit,
    cancel,
  }
}
