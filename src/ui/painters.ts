/**
 * The paint callbacks of the animated views. The app's single animation loop calls the visible ones once per
 * frame, so they all show the same cursor.
 */
import { createContext, useContext, useEffect, useEffectEvent } from 'react'

const painters = new Set<() => void>()

/** Registers a painter. Returns a function that removes it. */
export function addPainter(paint: () => void): () => void {
  painters.add(paint)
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

/** Calls `paint` once per frame while the component is visible. */
export function usePainter(paint: () => void): void {
  const visible = useVisible()
  const paintNow = useEffectEvent(paint)
  useEffect(() => (visible ? addPainter(paintNow) : undefined), [visible])
}
