import type { LessonContext } from './stage.ts'
import type { LessonNavigator } from './way.ts'

/**
 * Watches the run and stops playback at the tick that the question is about, however it is being played. Returns a
 * function that unsubscribes.
 */
export function followRun(context: LessonContext, nav: LessonNavigator): () => void {
  const { run, store } = context
  const arrive = (): void => {
    const { question, outcomes, inClass } = store.get()
    const outcome = outcomes[question]
    // Set the phase first, so that the updates below are not mistaken for further playback.
    store.set({ phase: inClass && outcome?.didHappen ? 'stopped' : 'reveal' })
    run.player.hold(null)
    // In classroom mode, the class discusses what it saw before the node is revealed.
    if (!inClass) run.viewState.set({ selected: outcome?.marked ?? null })
  }
  const follow = (): void => {
    if (nav.isLoading() || context.currentQuestion() === null) return
    const isAway = !context.isRunLoaded()
    if (isAway && !store.get().isAway) run.player.hold(null)
    store.set({ isAway })
    if (isAway) return
    nav.recordOutcome()
    const { phase, question, outcomes } = store.get()
    const tick = phase === 'ask' ? context.currentQuestion()?.askedTick : outcomes[question]?.tick
    if (tick === undefined || (phase !== 'run' && phase !== 'ask')) return
    const { lastTick, cursorTick } = run.player.store.get()
    if (lastTick !== tick) run.player.hold(tick)
    if (phase === 'run' && cursorTick >= tick) arrive()
  }
  const unsubscribers = [run.store.watch(follow), run.player.store.watch(follow)]
  return () => unsubscribers.forEach((unsubscribe) => void unsubscribe())
}
