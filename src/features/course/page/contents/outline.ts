/** What follows from the course's registry: each lesson's number, its practice, and what to do next. */

import type { Messages } from '../../../../locales/index.ts'
import { EXERCISE_PREFIX, EXERCISES } from '../../exercises/list.ts'
import { CHAPTERS, LESSONS, type LessonEntry } from '../../registry.ts'
import { CHALLENGE_PREFIX, TASK_PREFIX } from '../progress.ts'

export const PRACTICE_KINDS = ['exercise', 'challenge', 'task'] as const

/** An exercise, challenge or coding task. */
interface Practice {
  readonly kind: (typeof PRACTICE_KINDS)[number]
  /** Its name in `?lesson=` and in the stored progress. */
  readonly name: string
}

/** Returns what follows a lesson, in the order of `PRACTICE_KINDS`. */
export function practiceOf({ name, challenges, tasks }: LessonEntry): readonly Practice[] {
  const exercises = EXERCISES.filter(({ follows }) => follows === name)
  return [
    ...exercises.map((one): Practice => ({ kind: 'exercise', name: EXERCISE_PREFIX + one.name })),
    ...challenges.map((one): Practice => ({ kind: 'challenge', name: CHALLENGE_PREFIX + one })),
    ...tasks.map((one): Practice => ({ kind: 'task', name: TASK_PREFIX + one })),
  ]
}

/** Returns a lesson's number, such as 2.3, or null for anything else. */
export function lessonNumber(name: string): string | null {
  for (const [chapter, { lessons }] of CHAPTERS.entries()) {
    const index = lessons.findIndex((lesson) => lesson.name === name)
    if (index >= 0) return `${chapter + 1}.${index + 1}`
  }
  return null
}

/** Returns the title of anything that `?lesson=` can name, with a lesson's number. Empty if there is none. */
export function titleOf(name: string, messages: Messages): string {
  const { lessonTitles, exerciseTitles, challengeTitles, taskMessages } = messages
  // A task's prefix starts with a challenge's.
  if (name.startsWith(TASK_PREFIX)) return taskMessages[name.slice(TASK_PREFIX.length)]?.title ?? ''
  if (name.startsWith(CHALLENGE_PREFIX))
    return challengeTitles[name.slice(CHALLENGE_PREFIX.length)]?.title ?? ''
  if (name.startsWith(EXERCISE_PREFIX)) return exerciseTitles[name.slice(EXERCISE_PREFIX.length)]?.title ?? ''
  const number = lessonNumber(name)
  return number === null ? '' : `${number} ${lessonTitles[name]?.title}`
}

export interface Suggestions {
  readonly lesson: LessonEntry | undefined
  readonly practice: Practice | undefined
  /** The main way on: a challenge of the lesson that was just completed, or of the same lesson as that practice. */
  readonly challenge: Practice | undefined
}

/**
 * Suggests the next unfinished lesson after `last`, which was just completed, and unfinished practice for a
 * lesson that the student has done: for that of `last`, if any is left.
 */
export function suggestNext(done: ReadonlySet<string>, last: string | null): Suggestions {
  const isLast = ({ name }: Practice | LessonEntry): boolean => name === last
  const isOpen = ({ name }: Practice | LessonEntry): boolean => !done.has(name)
  const index = LESSONS.findIndex((lesson) => isLast(lesson) || practiceOf(lesson).some(isLast))
  const fromLast = index < 0 ? LESSONS : [...LESSONS.slice(index), ...LESSONS.slice(0, index)]
  const open = fromLast
    .filter(({ name }) => done.has(name))
    .flatMap(practiceOf)
    .filter(isOpen)
  const own = LESSONS[index]?.challenges.map((name) => CHALLENGE_PREFIX + name)
  const challenge = open.find(({ name }) => own?.includes(name))
  // Practice can be opened from a link, without its lesson.
  const lesson = [...LESSONS.slice(index + 1), ...LESSONS].find(isOpen)
  return { lesson, challenge, practice: challenge ? undefined : open[0] }
}
