/**
 * A lesson in progress: steps through the questions and the phases of each. The student may change the run at any
 * time, since one command returns to the lesson's. The student's own run is restored at the end.
 */
import type { Answer, Lesson } from '../../lessons/lesson.ts'
import type { Run } from '../../run/run.ts'
import type { Watched } from '../../run/store.ts'
import { homeOf } from './home.ts'
import { followRun } from './session/follow.ts'
import { type Beat, type SessionState, setStage } from './session/stage.ts'
import { createWay } from './session/way.ts'

export interface Session extends Watched<SessionState> {
  guess(answer: Answer): void
  /** Advances to the next phase, skipping the rest of the playback. */
  next(): void
  /** Goes back one step. */
  back(): void
  /** Returns whether all questions are done. */
  isOver(): boolean
  /** Switches between classroom mode and single-student mode. */
  lead(inClass: boolean): void
  /** Reloads the run and the view state of the current phase. */
  comeBack(): void
  /** Ends the lesson and restores the student's own run. */
  leave(): Promise<void>
}

export interface SessionOptions {
  /** Returns the branch name for a question's run. */
  nameOf(question: number): string
  /** The temporary branch name of the student's own run. */
  readonly home: string
  /** The position to start at. */
  readonly at?: { readonly question: number; readonly beat: Beat }
}

/** Starts a lesson on a run. */
export function startSession(run: Run, lesson: Lesson, options: SessionOptions): Session {
  const context = setStage(run, lesson, options.at ?? { question: 0, beat: 'ask' })
  const { store, asked } = context
  const restore = homeOf(run, options.home, context.scenarios)
  const nav = createWay(context, options.nameOf)
  const goTo = (change: Partial<SessionState>): void => {
    store.set(change)
    void nav.show()
  }
  const stopFollowing = followRun(context, nav)
  void nav.show()

  return {
    get: store.get,
    watch: store.watch,
    guess(answer) {
      const { question, guesses } = store.get()
      store.set({ guesses: guesses.with(question, answer) })
    },
    next() {
      const { question, beat } = store.get()
      if (asked() === null) return
      if (beat === 'ask') goTo({ beat: 'run' })
      else if (beat === 'run') void nav.skip()
      else if (beat === 'stopped') {
        store.set({ beat: 'reveal' })
        run.looks.set({ selected: store.get().outcomes[question]?.marked ?? null })
      } else if (beat === 'reveal') store.set({ beat: 'why' })
      else goTo({ question: question + 1, beat: 'ask' })
    },
    back() {
      const { question, beat } = store.get()
      if (beat === 'why') store.set({ beat: 'reveal' })
      else if (beat !== 'ask') goTo({ beat: 'ask' })
      else if (question > 0) goTo({ question: question - 1, beat: 'why' })
    },
    isOver: () => asked() === null,
    lead: (inClass) => store.set({ inClass }),
    comeBack: () => void nav.show(),
    async leave() {
      nav.end()
      stopFollowing()
      run.player.pause()
      run.player.hold(null)
      await restore()
    },
  }
}
