import type { LessonStage } from './stage.ts'
import type { Way } from './way.ts'

/** Follows the run: the page stops at the very moment that a question is about, whoever plays it. Answers with how to end. */
export function followRun(stage: LessonStage, way: Way): () => void {
  const { run, store } = stage
  const arrive = (): void => {
    const { question, outcomes, inClass } = store.get()
    const outcome = outcomes[question]
    // First of all it has arrived, lest what follows be heard as part of the way.
    store.set({ beat: inClass && outcome?.didHappen ? 'stopped' : 'reveal' })
    run.player.hold(null)
    // A class is asked what it saw before it is shown.
    if (!inClass) run.looks.set({ selected: outcome?.marked ?? null })
  }
  const follow = (): void => {
    if (way.isUnderWay() || stage.asked() === null) return
    const isAway = !stage.isMine()
    if (isAway && !store.get().isAway) run.player.hold(null)
    store.set({ isAway })
    if (isAway) return
    way.note()
    const { beat, question, outcomes } = store.get()
    const tick = beat === 'ask' ? stage.asked()?.askedTick : outcomes[question]?.tick
    if (tick === undefined || (beat !== 'run' && beat !== 'ask')) return
    const { lastTick, cursorTick } = run.player.store.get()
    if (lastTick !== tick) run.player.hold(tick)
    if (beat === 'run' && cursorTick >= tick) arrive()
  }
  const stops = [run.store.watch(follow), run.player.store.watch(follow)]
  return () => stops.forEach((stop) => void stop())
}
