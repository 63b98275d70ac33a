import type { Answer, Form } from '../../../lessons/lesson.ts'
import type { QuestionWords } from '../../../lessons/lesson-text.ts'

/** What every form of a guess shows: first what somebody expects, then what happens beside it. */
export interface GuessProps<One extends Form = Form> {
  readonly form: One
  readonly texts: QuestionWords
  /** What is expected; null while nothing was said. */
  readonly guess: Answer | null
  /** What has happened so far; null before the run goes on. */
  readonly truth: Answer | null
  /** Whether that is the whole answer. */
  readonly isOver: boolean
  /** What happened in runs with other dice. */
  readonly others: readonly Answer[]
  /** Whether such runs are shown, though none may have come in yet. */
  readonly showsOthers: boolean
  /** Takes another guess; null when it is too late for one. */
  readonly change: ((guess: Answer) => void) | null
}
