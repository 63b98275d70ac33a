/**
 * The paint callbacks of the animated views. The app's single animation loop calls the visible ones once per
 * frame, so they all show the same cursor. It runs only while something asks for frames.
 */
import { createContext, useContext, useEffect, useEffectEvent } from 'react'
import { reportSizes } from './size-observer.ts'

const painters = new Set<() => void>()

let wake: (() => void) | null = null

/** Asks for one more frame. A painter that is still animating calls it again. */
export function requestPaint(): void {
  wake?.()
}

/** An embedded page that has waited this long for an animation frame is out of sight. */
const UNSEEN_AFTER_MS = 250

/**
 * Starts the animation loop. Each frame calls `advance` with the time since the last, and then every painter.
 *
 * An iframe that is out of sight gets no animation frames, but its host may print it. A timer then draws it, with
 * `isSeen` false and no time passing.
 */
export function startPainting(advance: (elapsedMs: number, isSeen: boolean) => void): void {
  let isRequested = false
  let lastMs: number | null = null
  let frame = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const drawFrame = (nowMs: number): void => {
    clearTimeout(timer)
    isRequested = false
    try {
      advance(Math.max(0, nowMs - (lastMs ?? nowMs)), true)
      paintAll()
    } finally {
      // Time stands still while the loop sleeps.
      lastMs = isRequested ? nowMs : null
    }
  }
  const drawUnseen = (): void => {
    cancelAnimationFrame(frame)
    isRequested = false
    lastMs = null
    reportSizes()
    advance(0, false)
    paintAll()
  }
  wake = () => {
    if (isRequested) return
    isRequested = true
    frame = requestAnimationFrame(drawFrame)
    if (parent !== window) timer = setTimeout(drawUnseen, UNSEEN_AFTER_MS)
  }
  wake()
}

/** Registers a painter. Returns a function that removes it. */
export function addPainter(paint: () => void): () => void {
  painters.add(paint)
  requestPaint()
  return () => painters.delete(paint)
}

/** Calls every painter. */
export function paintAll(): void {
  for (const paint of painters) paint()
}

/** Whether the subtree is visible; provided by the shell. Hidden views are neither painted nor refreshed. */
export const VisibleContext = createContext(true)

/** Whether the component is visible. */
export function useVisible(): boolean {
  return useContext(VisibleContext)
}

/** Calls `paint` on each frame while the component is visible, and asks for one whenever it renders. */
export function usePainter(paint: () => void): void {
  const visible = useVisible()
  const paintNow = useEffectEvent(paint)
  useEffect(() => (visible ? addPainter(paintNow) : undefined), [visible])
  useEffect(requestPaint)
}
