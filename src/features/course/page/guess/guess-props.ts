/** The props that the guess inputs share. */
import type { Answer, AnswerForm, Question } from '../../lesson.ts'
import type { QuestionText } from '../../lesson-text.ts'

/**
 * The props of every guess input. An input first takes the student's guess, then shows the result beside it.
 */
export interface GuessProps<F extends AnswerForm = AnswerForm> {
  readonly form: F
  readonly isEstimate: Question['isEstimate']
  readonly mistakes: Question['mistakes']
  readonly texts: QuestionText
  /** The student's guess; null if there is none. */
  readonly guess: Answer | null
  /** The actual answer so far; null before the run plays. */
  readonly truth: Answer | null
  /** Whether `truth` is final. */
  readonly isOver: boolean
  /** The answers from runs with other seeds. */
  readonly others: readonly Answer[]
  /** Sets the guess; null once guessing is over. */
  readonly change: ((guess: Answer) => void) | null
}
