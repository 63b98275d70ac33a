/** The mode of the shell. Features say what they are doing, and `modes.css` decides what that does to the layout. */

import { useLayoutEffect } from 'react'
import { EXERCISE_PREFIX } from '../lessons/exercises/list.ts'
import type { QuestionPhase } from '../lessons/lesson.ts'
import { isEmbedded } from '../session/page-parts.ts'
import type { Run } from '../session/session.ts'
import { createStore } from '../session/store.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { type Route, route } from './route.ts'

type Mode = Route['page'] | 'lesson' | 'exercise'

/**
 * What a lesson or an exercise shows: a question, a playlist's stop, the closing practice, a form in the panel, a
 * table to fill in on the stage, or a worked table in place of a run.
 */
type Step = 'question' | 'stop' | 'practice' | 'form' | 'table' | 'worked'

const current = createStore<{
  readonly step?: Step
  readonly phase?: QuestionPhase
  readonly isPreparing?: boolean
}>({})

function modeOf({ page, lesson }: Route): Mode {
  if (lesson === null) return page
  return lesson.startsWith(EXERCISE_PREFIX) ? 'exercise' : 'lesson'
}

export function useShellMode() {
  return { mode: useStore(route, modeOf), ...useStore(current) }
}

/** Tells the shell which step is showing, for as long as the caller is mounted. */
export function useShellStep(step: Step, phase?: QuestionPhase): void {
  useLayoutEffect(() => {
    current.set({ step, phase })
    return () => current.set({ step: undefined, phase: undefined })
  }, [step, phase])
}

/** Keeps the views covered while they would show something other than what a lesson's text describes. */
export function useShellPreparing(isPreparing: boolean): void {
  useLayoutEffect(() => {
    if (!isPreparing) return
    current.set({ isPreparing: true })
    return () => current.set({ isPreparing: false })
  }, [isPreparing])
}

/** Presenting and embedding combine with any mode. They go on the root, because presenting scales the rem. */
export function syncRootMode({ viewState }: Run): void {
  const follow = (): void => {
    const { hide, present } = viewState.get()
    const { dataset } = document.documentElement
    dataset.hide = hide.join(' ')
    dataset.embedded = String(isEmbedded(viewState.get()))
    dataset.present = String(present)
  }
  viewState.watch(follow)
  follow()
}
