/**
 * The paint callbacks of the animated views. The app's single animation loop calls the visible ones once per
 * frame, so they all show the same cursor.
 */
import { createContext, useContext, useEffect } from 'react'

/**
 * The paint callbacks of the animated views. The app's single animation loop calls them all once per frame,
 * so they show the same cursor.
 */
const painters = new Set<() => void>()
let suspensions = 0

/** Registers a painter. Returns a function that removes it. */
export function addPainter(paint: () => void): () => void {
  painters.add(paint)
  return () => painters.delete(paint)
}

/** Suspends painting while a large animated overlay covers the page. Returns a function that resumes it. */
export function suspendPainting(): () => void {
  suspensions++
  return () => void suspensions--
}

/** Calls every painter, unless painting is suspended. */
export function paintAll(): void {
  if (suspensions > 0) return
  for (const paint of painters) paint()
}

/** Whether the subtree is visible; provided by the shell. Hidden views are neither painted nor refreshed. */
export const VisibleContext = createContext(true)

/** Whether the component is visible. */
export function useVisible(): boolean {
  return useContext(VisibleContext)
}

/** Calls `paint` once per frame while the component is visible. `paint` must be stable across renders. */
export function usePainter(paint: () => void): void {
  const visible = useVisible()
  useEffect(() => (visible ? addPainter(paint) : undefined), [visible, paint])
}
