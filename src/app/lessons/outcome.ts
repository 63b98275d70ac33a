/** Reads the actual answer to a question from a run. */
import type { Answer, Figures, Question, ScenarioTrace } from '../../lessons/lesson.ts'

/** The actual answer to a question. */
export interface QuestionOutcome {
  /** False if the awaited event never occurred, which is possible in a custom lesson. */
  readonly didHappen: boolean
  /** The tick of the event, or the tick at which the lesson stopped waiting for it. */
  readonly tick: number
  readonly answer: Answer
  readonly figures: Figures
  readonly marked: number | null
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
    }
  if (rounds < question.lastRound) return null
  return { didHappen: false, tick: question.lastRound * ticksPerRound, answer: [], figures: {}, marked: null }
}
