/** The state of a lesson in progress, shared by the session and its navigator. */

import type { Run, RunHandle } from '../../../session/session.ts'
import { createStore, type Store } from '../../../session/store.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import { readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import {
  type Answer,
  type Evidence,
  type Figures,
  type KeyStep,
  type Lesson,
  type LessonSetup,
  PHASES,
  type Question,
  type QuestionPhase,
  type ScenarioTrace,
} from '../lesson.ts'

/** Returns the phases that a question goes through, in order. */
export function phasesOf(question: Question | null | undefined): readonly QuestionPhase[] {
  return question?.phases ?? PHASES
}

/** Returns whether a lesson has stops that take no answer. */
export function isPlaylist({ questions }: Lesson): boolean {
  return questions.some(({ form }) => form.kind === 'none')
}

export interface LessonState {
  /** The index of the current question. The index after the last question is the closing exercise. */
  readonly question: number
  readonly phase: QuestionPhase
  /** The student's guess for each question; null if there is none. */
  readonly guesses: readonly (Answer | null)[]
  /** The outcome of each question; null while it is unknown. */
  readonly outcomes: readonly (QuestionOutcome | null)[]
  /** Whether the page shows a run other than the lesson's. */
  readonly isAway: boolean
  /** Whether the page has yet to reach the picture that the text is about. */
  readonly isPreparing: boolean
  /** Whether the run has paused on a step before its answer, and waits to be continued. */
  readonly isPaused: boolean
  /** Classroom mode: the lesson advances without a guess, and a guess is the class's vote. */
  readonly inClass: boolean
  /** Whether the student has finished. A question's answer then replaces the closing exercise's run, if that is unchanged. */
  readonly isFinished: boolean
}

export interface LessonContext {
  readonly run: Run
  readonly lesson: Lesson
  readonly store: Store<LessonState>
  /** The scenario of each question, followed by that of the closing exercise. */
  readonly scenarios: readonly Scenario[]
  /** Returns the index of the run to show: the current question's, the closing exercise's or the final picture's. */
  shownIndex(): number
  /** Returns the question or the closing exercise whose run is to be shown. */
  currentSetup(): LessonSetup
  /** Returns the current question, or null in the closing exercise. */
  currentQuestion(): Question | null
  /** Returns whether the page shows the current question's run. */
  isRunLoaded(): boolean
  /** Returns whether the page replays the logs of one of the questions. */
  showsLogs(): boolean
}

/** Creates the lesson's state, starting at position `at`. */
export function createLessonContext(
  run: Run,
  lesson: Lesson,
  at: Pick<LessonState, 'question' | 'phase'>,
): LessonContext {
  const { questions, practice, finalPicture } = lesson
  const scenarios = [...questions, practice].map((one) => parseScenario(one, run))
  const store = createStore<LessonState>({
    ...at,
    guesses: questions.map(() => null),
    outcomes: questions.map(() => null),
    isAway: false,
    isPreparing: true,
    isPaused: false,
    inClass: false,
    isFinished: false,
  })
  const shownIndex = (): number => {
    const { question, isFinished } = store.get()
    return isFinished ? (finalPicture?.question ?? question - 1) : question
  }
  return {
    run,
    lesson,
    shownIndex,
    store,
    scenarios,
    currentSetup: () => questions[shownIndex()] ?? practice,
    currentQuestion: () => questions[store.get().question] ?? null,
    isRunLoaded: () => sameScenario(run.store.get().scenario, scenarios[shownIndex()] as Scenario),
    showsLogs: () =>
      questions.some(({ logs }) => logs?.asked === run.incident || logs?.answered === run.incident),
  }
}

/** Only valid scenarios get into a lesson or a playlist. */
export function parseScenario({ scenario }: Pick<LessonSetup, 'scenario'>, run: RunHandle): Scenario {
  const read = readScenario(scenario, run.registry)
  if (!read.ok) throw new Error(`invalid lesson scenario: ${read.error.code}`)
  return read.value
}

/** The actual answer to a question. */
interface QuestionOutcome {
  /** False if the awaited event never occurred, which is possible in a custom lesson. */
  readonly didHappen: boolean
  /** The tick of the event, or the tick at which the lesson stopped waiting for it. */
  readonly tick: number
  readonly answer: Answer
  readonly figures: Figures
  readonly marked: number | null
  /** The step to spotlight, if a single one answers the question. */
  readonly step?: KeyStep | null
  readonly evidence?: Evidence
}

/** Returns the outcome, or null if the event has not occurred and the run has not reached `lastRound`. */
export function readQuestionOutcome(question: Question, played: ScenarioTrace): QuestionOutcome | null {
  const { rounds, ticksPerRound } = played.trace
  const tick = question.end(played)
  if (tick !== null)
    return {
      didHappen: true,
      tick,
      answer: question.answer(played, tick),
      figures: question.figures(played, tick),
      marked: question.markedNode?.(played, tick) ?? null,
      step: question.finalStep?.(played),
      evidence: question.evidence?.(played, tick),
    }
  if (rounds < question.lastRound) return null
  return { didHappen: false, tick: question.lastRound * ticksPerRound, answer: [], figures: {}, marked: null }
}
