/**
 * A lesson in progress: steps through the questions and the phases of each. The student may change the run at
 * any time, since one command returns to the lesson's. The student's own run is restored at the end.
 */

import type { Run } from '../../../session/session.ts'
import type { Watched } from '../../../session/store.ts'
import { visitOf } from '../../../session/visits.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import { NEVER } from '../../../sim/core/time/clock.ts'
import { type Answer, isCompleteAnswer, type Lesson, PHASES, type QuestionPhase } from '../lesson.ts'
import { showEvidence } from './lesson-evidence.ts'
import { createLessonNavigator, type LessonNavigator } from './lesson-navigator.ts'
import { createLessonContext, type LessonContext, type LessonState, phasesOf } from './lesson-state.ts'

export interface LessonSession extends Watched<LessonState> {
  guess(answer: Answer): void
  /** Continues a run that has paused on a step. Otherwise advances to the next phase. */
  next(): void
  /** Skips the rest of the playback, with its pauses. */
  skip(): void
  /** Goes back one step. */
  back(): void
  /** Returns whether all questions are done. */
  isOver(): boolean
  /**
   * Ends the closing exercise. Its run stays if the student has changed it or answered, because the summary then speaks
   * of that run. Otherwise the lesson's final picture returns.
   */
  finish(hasAnswered?: boolean): void
  /** Switches between classroom mode and single-student mode. */
  setInClass(inClass: boolean): void
  /** Reloads the run and the view state of the current phase. */
  returnToLesson(): void
  /** Ends the lesson and restores the student's own run. */
  leave(): Promise<void>
}

interface LessonSessionOptions {
  /** Returns the branch name for a question's run. */
  branchName(question: number): string
  /** The position to start at. */
  readonly at?: { readonly question: number; readonly phase: QuestionPhase }
  /** The guesses of an earlier visit. Those of questions that are still to be asked are ignored. */
  readonly guesses?: LessonState['guesses']
  /** What the student had entered before a reload, for the questions that are still to be asked. */
  readonly drafts?: LessonState['guesses']
  /** Whether to start in classroom mode. */
  readonly inClass?: boolean
  /** Whether the page has loaded with this lesson, and so may have restored its run. */
  readonly isPageLoad?: boolean
  onFinish?(): void
}

/** Starts a lesson on a run. */
export function startLesson(run: Run, lesson: Lesson, options: LessonSessionOptions): LessonSession {
  const phasesAt = (question: number): readonly QuestionPhase[] => phasesOf(lesson.questions[question])
  const at = options.at ?? { question: 0, phase: 'ask' }
  // A lesson never opens playing, so a stop without a question waits at its start, unless it is a still.
  const isStill = at.phase === 'ask' && phasesAt(at.question)[0] === 'reveal'
  const context = createLessonContext(run, lesson, isStill ? { ...at, phase: 'reveal' } : at)
  const { store, currentQuestion } = context
  const answered = at.phase === 'ask' ? at.question : at.question + 1
  store.set({
    guesses: lesson.questions.map((_, i) => (i < answered ? options.guesses : options.drafts)?.[i] ?? null),
    inClass: options.inClass ?? false,
  })
  const visiting = run.visit({ kind: 'lesson' })
  const nav = createLessonNavigator(context, options.branchName)
  const goTo = (change: Partial<LessonState>): void => {
    store.set(change)
    void nav.show()
  }
  let hasOwnResult = false
  const finish = (hasAnswered = false): void => {
    options.onFinish?.()
    const isUnchanged = context.isRunLoaded()
    hasOwnResult = currentQuestion() === null && !nav.isLoading() && (hasAnswered || !isUnchanged)
    const { check } = lesson.practice
    // The student may have answered without playing as far as the answer.
    if (hasOwnResult && isUnchanged && check) void run.player.seek(check.lastRound * run.trace.ticksPerRound)
    const finished = {
      question: lesson.questions.length,
      isFinished: true,
      phase: 'reveal',
      isAway: false,
    } as const
    if (hasOwnResult) store.set(finished)
    else goTo(finished)
  }
  const leaveQuestion = (): void => {
    const { question, inClass } = store.get()
    // A class can answer the closing question aloud, but cannot take up a challenge.
    if (question === lesson.questions.length - 1 && lesson.practice.isOptional && !inClass) finish()
    else goTo({ question: question + 1, phase: phasesAt(question + 1)[0] })
  }
  const guess = (answer: Answer | null): void => {
    const { question, guesses } = store.get()
    store.set({ guesses: guesses.with(question, answer) })
  }
  const stopFollowing = followRun(context, nav)
  const stopGuessing = guessBySelecting(context, nav, guess)
  const mayResume = options.isPageLoad && currentQuestion() === null
  void nav.show(mayResume ? visiting.then(() => showsAttempt(context)) : undefined)

  return {
    get: store.get,
    watch: store.watch,
    guess,
    next() {
      const { question, phase, isPaused, guesses } = store.get()
      const asked = currentQuestion()
      if (asked === null) return
      if (isPaused) return run.player.playThrough()
      // With half an order, the button reads "Run without a prediction".
      if (phase === 'ask' && !isCompleteAnswer(asked.form, guesses[question] ?? null)) guess(null)
      const following = phasesAt(question).find((one) => PHASES.indexOf(one) > PHASES.indexOf(phase))
      if (phase === 'run') void nav.skip()
      else if (following === undefined) leaveQuestion()
      else if (phase === 'ask') goTo({ phase: following })
      else store.set({ phase: following })
      if (phase === 'stopped') void showEvidence(context)
    },
    skip: () => void nav.skip(),
    back() {
      const { question, phase, isFinished } = store.get()
      const phases = phasesAt(question)
      if (isFinished && hasOwnResult) store.set({ isFinished: false, phase: 'ask' })
      else if (isFinished) goTo({ isFinished: false, phase: 'ask' })
      else if (phase === 'why' && phases.includes('reveal')) store.set({ phase: 'reveal' })
      else if (phase !== 'ask' && phases.includes('ask')) goTo({ phase: 'ask' })
      else if (question > 0) goTo({ question: question - 1, phase: phasesAt(question - 1).at(-1) })
      else if (phase !== 'ask' && phases.includes('run')) goTo({ phase: 'ask' })
    },
    isOver: () => currentQuestion() === null,
    finish,
    setInClass: (inClass) => store.set({ inClass }),
    returnToLesson: () => void nav.show(),
    async leave() {
      nav.cancel()
      stopFollowing()
      stopGuessing()
      run.player.pause()
      run.player.hold(null)
      await run.leave('lesson', context.scenarios)
    },
  }
}

/** Whether the page shows a run that the student has made during the lesson. */
function showsAttempt({ run, scenarios }: LessonContext): boolean {
  const state = run.store.get()
  const isLessons = scenarios.some((one) => sameScenario(one, state.wantedScenario))
  return !isLessons && visitOf(state, 'lesson')?.home !== state.branch
}

/**
 * Takes a node that the student selects as the guess, if the question asks for one. A node that the lesson selects is
 * no answer, and neither is one that a presenter points at. Returns a function that unsubscribes.
 */
function guessBySelecting(
  context: LessonContext,
  nav: LessonNavigator,
  guess: (answer: Answer) => void,
): () => void {
  const { run, store } = context
  let previous = run.viewState.get().selected
  return run.viewState.watch(() => {
    const { selected, present } = run.viewState.get()
    const isStudents = selected !== previous && !present
    previous = selected
    const form = context.currentQuestion()?.form
    if (!isStudents || selected === null || form?.kind !== 'nodes' || form.except.includes(selected)) return
    if (store.get().phase === 'ask' && !nav.isLoading() && context.isRunLoaded()) guess([selected])
  })
}

/**
 * Watches the run and stops playback at the tick that the question is about, however it is being played.
 * Returns a function that unsubscribes.
 */
function followRun(context: LessonContext, nav: LessonNavigator): () => void {
  const { run, store } = context
  const arrive = (): void => {
    const { question, outcomes, inClass } = store.get()
    const outcome = outcomes[question]
    // Set the phase first, so that the updates below are not mistaken for further playback.
    const waits = inClass && phasesOf(context.currentQuestion()).includes('stopped')
    store.set({ phase: waits && outcome?.didHappen ? 'stopped' : 'reveal', isPaused: false })
    run.player.hold(null)
    void nav.showOutcome()
  }
  const follow = (): void => {
    if (nav.isLoading() || context.currentQuestion() === null) return
    const isAboutLogs = context.currentQuestion()?.logs !== undefined
    const isAway = isAboutLogs ? !context.showsLogs() : !context.isRunLoaded()
    if (isAway && !store.get().isAway) run.player.hold(null)
    store.set({ isAway })
    if (isAway || run.player.store.get().playing) store.set({ isPaused: false })
    if (isAway || isAboutLogs) return
    nav.recordOutcome()
    const { phase, question, outcomes } = store.get()
    if (phase !== 'run' && phase !== 'ask') return
    const pause = nav.nextPause()
    const step = pause ?? outcomes[question]?.step
    const stopTick = step ? step.tick + 1 : outcomes[question]?.tick
    const tick = (phase === 'ask' ? context.currentQuestion()?.askedTick : stopTick) ?? NEVER
    const { lastTick, cursorTick } = run.player.store.get()
    // The new limit calls this function again.
    if (lastTick !== tick) run.player.hold(tick)
    else if (phase === 'run' && cursorTick >= tick && !nav.isRewinding()) {
      if (pause) nav.pauseOn(pause)
      else arrive()
    }
  }
  // Selecting a node, to read its table or to give it as the answer, would otherwise take the focus.
  const keepFocus = (): void => {
    const { focus, oneRow } = run.viewState.get()
    const asked = context.currentQuestion()?.viewState.focus
    if (oneRow && focus === null && asked !== undefined && context.isRunLoaded())
      run.viewState.dispatch({ type: 'highlight', member: asked })
  }
  const unsubscribers = [
    run.store.watch(follow),
    run.player.store.watch(follow),
    run.viewState.watch(keepFocus),
  ]
  return () => unsubscribers.forEach((unsubscribe) => void unsubscribe())
}
