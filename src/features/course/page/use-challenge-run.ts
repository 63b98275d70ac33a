/** Loads the run of a challenge or a task while its panel is open. */
import { useEffect, useEffectEvent, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { replaceView } from '../../../session/page-parts.ts'
import type { RunHandle } from '../../../session/session.ts'
import { visitOf } from '../../../session/visits.ts'
import { readScenario } from '../../../sim/core/scenario.ts'
import type { LessonSetup } from '../lesson.ts'

type Setup = LessonSetup & { readonly startTick?: number }

/**
 * Visits the challenge's run, in a branch called `title`, until unmount. Returns whether it has loaded. With
 * `keepsAttempt`, a reload continues the attempt. A task starts again instead, because its work is a stored draft.
 */
export function useChallengeRun(
  run: RunHandle,
  challenge: Setup,
  title: string,
  { keepsAttempt = false } = {},
): boolean {
  const { route } = usePage()
  const [isLoaded, setLoaded] = useState(false)
  // An effect event, because switching the language must not restart the challenge.
  const currentTitle = useEffectEvent(() => title)
  useEffect(() => {
    const start = readScenario(challenge.scenario, run.registry)
    let isMounted = true
    const load = async (): Promise<void> => {
      // Set the view before loading, so that the nodes start under it, and again afterwards, because loading
      // resets the run-specific view state.
      replaceView(run, challenge.viewState)
      await run.load(challenge.scenario, { tick: challenge.startTick, name: currentTitle() })
      if (!isMounted) return
      // The student may have chosen another view while the nodes started.
      const { view, beside } = run.viewState.get()
      replaceView(run, { ...challenge.viewState, view, beside })
    }
    const begin = async (): Promise<void> => {
      await run.visit({ kind: 'lesson' })
      if (!isMounted) return
      // A reload restores the session, and with it the attempt, on a branch other than the student's own.
      const state = run.store.get()
      const isRestored = route.get().navigations === 0 && visitOf(state, 'lesson')?.home !== state.branch
      if (!keepsAttempt || !isRestored) await load()
      if (!isMounted) return
      run.player.setSpeed(challenge.roundsPerSecond)
      setLoaded(true)
    }
    void begin()
    return () => {
      isMounted = false
      run.player.hold(null)
      run.player.pause()
      // The evidence's comparison would otherwise start again for the student's run.
      run.viewState.set({ twin: null })
      void run.leave('lesson', start.ok ? [start.value] : [])
    }
  }, [run, route, challenge, keepsAttempt])
  return isLoaded
}

/** Loads a scenario at the challenge's start, in the view that the challenge opened with. */
export async function restartChallenge(
  run: RunHandle,
  { viewState, startTick }: Setup,
  scenario: Setup['scenario'],
): Promise<void> {
  run.player.pause()
  replaceView(run, viewState)
  await run.load(scenario, { tick: startTick, viewState })
  // On a phone the graph may have scrolled out of sight.
  scrollTo(0, 0)
}
