/** Prints a question as a worksheet. It needs the question's graph, so the lesson opens first. */
import { useEffect } from 'react'
import { type Page, usePage } from '../../../app/page.ts'
import type { Route } from '../../../app/route.ts'

export function printQuestion({ route, course }: Page, question: Partial<Route>): void {
  route.navigate(question)
  course.set({ printNavigation: route.get().navigations })
}

/** Opens the print dialog once the picture is ready, if that was asked for. */
export function useRequestedPrint(isReady: boolean): void {
  const { route, course } = usePage()
  useEffect(() => {
    if (!isReady || course.get().printNavigation !== route.get().navigations) return
    const print = (): void => {
      course.set({ printNavigation: null })
      window.print()
    }
    // The first frame draws the picture.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(print)
    })
    return () => cancelAnimationFrame(frame)
  }, [route, course, isReady])
}
