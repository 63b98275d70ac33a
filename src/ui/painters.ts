/**
 * The paint callbacks of the animated views. The app's single animation loop calls the visible ones once per
 * frame, so they all show the same cursor. It runs only while something asks for frames.
 */
import { createContext, useContext, useEffect, useEffectEvent } from 'react'

const painters = new Set<() => void>()

let wake: (() => void) | null = null

/** Asks for one more frame. A painter that is still animating calls it again. */
export function requestPaint(): void {
  wake?.()
}

/** Starts the animation loop. Each frame calls `advance` with the time since the last, and then every painter. */
export function startPainting(advance: (elapsedMs: number) => void): void {
  let isRequested = false
  let lastMs: number | null = null
  const drawFrame = (nowMs: number): void => {
    isRequested = false
    try {
      advance(Math.max(0, nowMs - (lastMs ?? nowMs)))
      paintAll()
    } finally {
      // Time stands still while the loop sleeps.
      lastMs = isRequested ? nowMs : null
    }
  }
  wake = () => {
    if (!isRequested) requestAnimationFrame(drawFrame)
    isRequested = true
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
