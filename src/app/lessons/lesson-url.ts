/** Stores a lesson's question and phase in the address, so that links and reloads return to them. */
import { type Lesson, PHASES } from '../../lessons/lesson.ts'
import type { Router } from '../route.ts'
import type { LessonState } from './lesson-state.ts'

type Position = Pick<LessonState, 'question' | 'phase'>

/** Parses a position: `2-why` is the explanation of question 2. A missing or invalid one means the start. */
export function readLessonPosition(at: string | null, { questions }: Lesson): Position {
  const [number, name] = (at ?? '').split('-')
  const question = Number(number) - 1
  const isValid = Number.isInteger(question) && question >= 0 && question <= questions.length
  if (!isValid) return { question: 0, phase: 'ask' }
  return { question, phase: (question < questions.length && PHASES.find((phase) => phase === name)) || 'ask' }
}

/** Writes the position to the address, unless the user has left the lesson meanwhile. */
export function writeLessonPosition(route: Router, lesson: string, { question, phase }: Position): void {
  const at = `${question + 1}-${phase}`
  if (route.get().lesson === lesson && route.get().at !== at) route.update({ at })
}
