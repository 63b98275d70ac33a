/** Loads the run of a challenge or a task while its panel is open. */
import { useEffect, useEffectEvent, useState } from 'react'
import type { LessonSetup } from '../../lessons/lesson.ts'
import type { Run } from '../../session/session.ts'
import { readScenario } from '../../sim/core/scenario.ts'
import { applyLessonView, saveStudentRun, waitForRestore } from './student-run.ts'

/**
 * Loads the challenge's run, and restores the student's own on unmount. `names` holds the two branch names.
 * Returns the number of actions that the challenge starts with, or null until it has loaded.
 */
export function useChallengeRun(
  run: Run,
  challenge: LessonSetup,
  names: { readonly title: string; readonly home: string },
): number | null {
  const [initialActions, setInitialActions] = useState<number | null>(null)
  // An effect event, because switching the language must not restart the challenge.
  const currentNames = useEffectEvent(() => names)
  useEffect(() => {
    const start = readScenario(challenge.scenario, run.registry)
    let restore: (() => Promise<void>) | null = null
    let isMounted = true
    const begin = async (): Promise<void> => {
      await waitForRestore(run)
      if (!isMounted) return
      restore = saveStudentRun(run, currentNames().home, start.ok ? [start.value] : [])
      // Set the view before loading, so that the nodes start under it, and again afterwards, because loading
      // resets the run-specific view state.
      applyLessonView(run, challenge.viewState)
      await run.load(challenge.scenario)
      if (!isMounted) return
      run.rename(run.store.get().branch, currentNames().title)
      // The student may have chosen another view while the nodes started.
      const { view, beside } = run.viewState.get()
      applyLessonView(run, { ...challenge.viewState, view, beside })
      run.player.setSpeed(challenge.roundsPerSecond)
      setInitialActions(run.store.get().scenario.actions.length)
    }
    void begin()
    return () => {
      isMounted = false
      run.player.hold(null)
      run.player.pause()
      void restore?.()
    }
  }, [run, challenge])
  return initialActions
}

/** Loads the challenge's run afresh, with the update or member that it follows, which loading resets. */
export async function restartChallenge(run: Run, { scenario, viewState }: LessonSetup): Promise<void> {
  await run.load(scenario)
  run.viewState.load({ followed: viewState.followed ?? null, focus: viewState.focus ?? null })
  // On a phone the graph may have scrolled out of sight.
  scrollTo(0, 0)
}
