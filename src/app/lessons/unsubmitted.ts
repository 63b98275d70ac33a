/**
 * Keeps what a student has entered but not yet run or applied, for as long as the lesson or challenge is open in this
 * tab. It survives a reload, and is never handed in.
 */
import type { Lesson } from '../../lessons/lesson.ts'
import { readTabValue, writeTabValue } from '../../session/storage/storage.ts'
import { fitsForm } from './course/answered.ts'
import type { LessonState } from './lesson-state.ts'

const KEY_PREFIX = 'gossip-playground-unsubmitted-'

/** Returns null if there is nothing, or if it is damaged. */
export function readUnsubmitted(name: string): unknown {
  try {
    return JSON.parse(readTabValue(KEY_PREFIX + name) ?? 'null')
  } catch {
    return null
  }
}

/** Null removes it. */
export function storeUnsubmitted(name: string, value: unknown): void {
  writeTabValue(KEY_PREFIX + name, value === null ? null : JSON.stringify(value))
}

export function unsubmittedGuesses(name: string, { questions }: Lesson): LessonState['guesses'] {
  const stored = Object(readUnsubmitted(name))
  return questions.map(({ form }, i) =>
    Array.isArray(stored[i]) && fitsForm(stored[i], form) ? stored[i] : null,
  )
}

/** Stores the guesses of the questions that are still to be run. */
export function storeUnsubmittedGuesses(name: string, state: LessonState): void {
  const next = state.phase === 'ask' ? state.question : state.question + 1
  storeUnsubmitted(
    name,
    state.guesses.map((guess, i) => (i < next ? null : guess)),
  )
}
