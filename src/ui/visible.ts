import { createContext, useContext, useEffect } from 'react'
import { addPainter } from './painters.ts'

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
