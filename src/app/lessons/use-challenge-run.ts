/** Loads the run of a challenge or a task while its panel is open. */
import { useEffect, useEffectEvent, useState } from 'react'
import type { LessonSetup } from '../../lessons/lesson.ts'
import { peek, type RunHandle } from '../../session/session.ts'
import { readScenario } from '../../sim/core/scenario.ts'
import { applyLessonView, saveStudentRun, waitForRestore } from './student-run.ts'

type Setup = LessonSetup & { readonly startTick?: number }

/**
 * Loads the challenge's run, and restores the student's own on unmount. `names` holds the two branch names.
 * Returns whether it has loaded.
 */
export function useChallengeRun(
  run: RunHandle,
  challenge: Setup,
  names: { readonly title: string; readonly home: string },
): boolean {
  const [isLoaded, setLoaded] = useState(false)
  // An effect event, because switching the language must not restart the challenge.
  const currentNames = useEffectEvent(() => names)
  useEffect(() => {
    const start = readScenario(challenge.scenario, run.registry)
    let restore: (() => Promise<void>) | null = null
    let isMounted = true
    const begin = async (): Promise<void> => {
      await waitForRestore(peek(run))
      if (!isMounted) return
      restore = saveStudentRun(peek(run), currentNames().home, start.ok ? [start.value] : [])
      // Set the view before loading, so that the nodes start under it, and again afterwards, because loading
      // resets the run-specific view state.
      applyLessonView(run, challenge.viewState)
      await run.load(challenge.scenario, { tick: challenge.startTick })
      if (!isMounted) return
      run.rename(run.store.get().branch, currentNames().title)
      // The student may have chosen another view while the nodes started.
      const { view, beside } = run.viewState.get()
      applyLessonView(run, { ...challenge.viewState, view, beside })
      run.player.setSpeed(challenge.roundsPerSecond)
      setLoaded(true)
    }
    void begin()
    return () => {
      isMounted = false
      run.player.hold(null)
      run.player.pause()
      // The evidence's comparison would otherwise start again for the student's run.
      if (restore) run.viewState.set({ twin: null })
      void restore?.()
    }
  }, [run, challenge])
  return isLoaded
}

/** Loads the challenge's run afresh, in the view that it opened with. */
export async function restartChallenge(
  run: RunHandle,
  { scenario, viewState, startTick }: Setup,
): Promise<void> {
  run.player.pause()
  applyLessonView(run, viewState)
  await run.load(scenario, { tick: startTick, viewState })
  // On a phone the graph may have scrolled out of sight.
  scrollTo(0, 0)
}
