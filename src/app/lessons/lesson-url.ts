/** Stores the open lesson, question and phase in the URL, so that links and reloads return to them. */
import type { Lesson } from '../../lessons/lesson.ts'
import type { LessonState, QuestionPhase } from './lesson-state.ts'

const LESSON_PARAM = 'lesson'
const POSITION_PARAM = 'at'
const PHASES: readonly QuestionPhase[] = ['ask', 'run', 'stopped', 'reveal', 'why']

/**
 * Parses the position: `at=2-why` is the explanation of question 2. A missing or invalid value means the
 * start.
 */
export function readLessonPosition(
  search: string,
  { questions }: Lesson,
): { question: number; phase: QuestionPhase } {
  const [number, name] = (new URLSearchParams(search).get(POSITION_PARAM) ?? '').split('-')
  const question = Number(number) - 1
  const isValid = Number.isInteger(question) && question >= 0 && question <= questions.length
  if (!isValid) return { question: 0, phase: 'ask' }
  return { question, phase: (question < questions.length && PHASES.find((beat) => beat === name)) || 'ask' }
}

/** Writes the lesson and position to the URL. A null `name` removes them. */
export function writeLessonPosition(
  name: string | null,
  { question, phase }: Pick<LessonState, 'question' | 'phase'> = { question: 0, phase: 'ask' },
): void {
  const url = new URL(location.href)
  url.searchParams.delete(POSITION_PARAM)
  url.searchParams.delete(LESSON_PARAM)
  if (name !== null) {
    url.searchParams.set(LESSON_PARAM, name)
    url.searchParams.set(POSITION_PARAM, `${question + 1}-${phase}`)
  }
  if (url.href !== location.href) history.replaceState(null, '', url)
}
