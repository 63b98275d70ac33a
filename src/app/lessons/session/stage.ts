/** Where a lesson stands on a run: what all of its parts read and write. */
import { readScenario, type Scenario } from '../../../core/scenario.ts'
import type { Answer, Experiment, Lesson, Question } from '../../../lessons/lesson.ts'
import type { Run } from '../../../run/run.ts'
import { createStore, type Store } from '../../../run/store.ts'
import { isSame } from '../home.ts'
import type { QuestionOutcome } from '../outcome.ts'

/**
 * The beats of a question: it is asked, the run shows what happens, and says it; then comes why. In class the run stops
 * before it is said, so that all can say what they saw.
 */
export type Beat = 'ask' | 'run' | 'stopped' | 'reveal' | 'why'

export interface SessionState {
  /** The question that is on; one more than there are is what the student tries at the end. */
  readonly question: number
  readonly beat: Beat
  /** By question: what the student expects; null while nothing was said. */
  readonly guesses: readonly (Answer | null)[]
  /** By question: what happened; null while that is not known. */
  readonly outcomes: readonly (QuestionOutcome | null)[]
  /** Whether something else is on the page than what the lesson put there. */
  readonly isAway: boolean
  /** Whether somebody leads a class through it: then nobody's guess is waited for. */
  readonly inClass: boolean
}

export interface LessonStage {
  readonly run: Run
  readonly store: Store<SessionState>
  /** By question, and last what the student tries at the end. */
  readonly scenarios: readonly Scenario[]
  /** What the page shows for the question that is on. */
  experiment(): Experiment
  /** The question that is on; null at the end. */
  asked(): Question | null
  /** Whether the run on the page is the one of the question that is on. */
  isMine(): boolean
}

/** `at` says where the lesson begins. */
export function setStage(run: Run, lesson: Lesson, at: Pick<SessionState, 'question' | 'beat'>): LessonStage {
  const { questions, turn } = lesson
  const scenarios = [...questions, turn].map((one) => scenarioOf(one, run))
  const store = createStore<SessionState>({
    ...at,
    guesses: questions.map(() => null),
    outcomes: questions.map(() => null),
    isAway: false,
    inClass: false,
  })
  return {
    run,
    store,
    scenarios,
    experiment: () => questions[store.get().question] ?? turn,
    asked: () => questions[store.get().question] ?? null,
    isMine: () => isSame(run.store.get().scenario, scenarios[store.get().question] as Scenario),
  }
}

function scenarioOf({ scenario }: Experiment, run: Run): Scenario {
  const read = readScenario(scenario, run.registry)
  if (!read.ok) throw new Error(`the lesson's scenario is none: ${read.problem.code}`)
  return read.value
}
