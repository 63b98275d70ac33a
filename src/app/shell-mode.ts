/** The mode of the shell. Features say what they are doing, and `modes.css` decides what that does to the layout. */

import { useLayoutEffect } from 'react'
import { EXERCISE_PREFIX } from '../features/course/exercises/list.ts'
import type { QuestionPhase } from '../features/course/lesson.ts'
import { isEmbedded } from '../session/page-parts.ts'
import type { Run } from '../session/session.ts'
import { type LayoutStep, usePage } from './page.ts'
import type { Route } from './route.ts'

type Mode = Route['page'] | 'lesson' | 'exercise'

export function modeOf({ page, lesson }: Route): Mode {
  if (lesson === null) return page
  return lesson.startsWith(EXERCISE_PREFIX) ? 'exercise' : 'lesson'
}

/** Tells the shell which step is showing, for as long as the caller is mounted. */
export function useShellStep(step: LayoutStep, phase?: QuestionPhase): void {
  const page = usePage()
  useLayoutEffect(() => {
    page.layout.set({ step, phase })
    return () => page.layout.set({ step: undefined, phase: undefined })
  }, [page, step, phase])
}

/** Keeps the views covered while they would show something other than what a lesson's text describes. */
export function useShellPreparing(isPreparing: boolean): void {
  const page = usePage()
  useLayoutEffect(() => {
    if (!isPreparing) return
    page.layout.set({ isPreparing: true })
    return () => page.layout.set({ isPreparing: false })
  }, [page, isPreparing])
}

/** Presenting and embedding combine with any mode. They go on the root, because presenting scales the rem. */
export function syncRootMode({ viewState }: Run): void {
  const follow = (): void => {
    const { hide, present } = viewState.get()
    const { dataset } = document.documentElement
    dataset.hide = hide.join(' ')
    dataset.embedded = String(isEmbedded(viewState.get()))
    // A link can hide the header in a tab too, where printing has whole pages.
    dataset.framed = String(isEmbedded(viewState.get()) && parent !== window)
    dataset.present = String(present)
  }
  viewState.watch(follow)
  follow()
}
