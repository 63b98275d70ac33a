import type { Question } from '../../src/features/course/lesson.ts'
import { play, scenarioOf, traceOf } from '../support/play.ts'

/** Computes the outcome of a question on a single thread. */
export function outcomeOf(question: Question) {
  const scenario = scenarioOf(question.scenario)
  const played = { scenario, trace: traceOf(scenario, play(scenario, question.lastRound)) }
  const tick = question.end(played)
  if (tick === null) throw new Error('the run has no answer')
  return { tick, answer: question.answer(played, tick), figures: question.figures(played, tick) }
}
