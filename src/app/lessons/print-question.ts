/** Prints a question as a worksheet. It needs the question's graph, so the lesson opens first. */
import { useEffect } from 'react'
import { navigate, type Route, route } from '../route.ts'

/** The number of the navigation that is to end in printing. */
let requested: number | null = null

export function printQuestion(question: Partial<Route>): void {
  navigate(question)
  requested = route.get().navigations
}

/** Opens the print dialog once the picture is ready, if that was asked for. */
export function useRequestedPrint(isReady: boolean): void {
  useEffect(() => {
    if (!isReady || requested !== route.get().navigations) return
    const print = (): void => {
      requested = null
      window.print()
    }
    // The first frame draws the picture.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(print)
    })
    return () => cancelAnimationFrame(frame)
  }, [isReady])
}
