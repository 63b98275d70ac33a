import type { Answer, Figures, Played, Question } from '../../lessons/lesson.ts'

/** What the run has said. */
export interface QuestionOutcome {
  /** Whether it happened at all; a teacher may have asked for what never does. */
  readonly didHappen: boolean
  /** Where it happened, or where nobody waits for it any longer. */
  readonly tick: number
  readonly answer: Answer
  readonly figures: Figures
  readonly marked: number | null
}

/** What a run says to a question; null while it has neither happened nor come as far as anybody waits for it. */
export function outcomeOf(question: Question, played: Played): QuestionOutcome | null {
  const { rounds, ticksPerRound } = played.trace
  const tick = question.end(played)
  if (tick !== null)
    return {
      didHappen: true,
      tick,
      answer: question.answer(played, tick),
      figures: question.figures(played, tick),
      marked: question.marks?.(played, tick) ?? null,
    }
  if (rounds < question.lastRound) return null
  return { didHappen: false, tick: question.lastRound * ticksPerRound, answer: [], figures: {}, marked: null }
}
