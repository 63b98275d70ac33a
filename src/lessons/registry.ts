/** The list of lessons. Each lesson is loaded on demand, together with its texts. */
import type { Lesson } from './lesson.ts'
import type { LessonTranslations } from './lesson-text.ts'

export interface LessonEntry {
  /** The lesson's folder, and its name in `?lesson=`. */
  readonly name: string
  /** Estimated duration at a relaxed pace. */
  readonly minutes: number
  load(): Promise<readonly [Lesson, LessonTranslations]>
}

interface LessonModule {
  readonly lesson: Lesson
  readonly texts: LessonTranslations
}

/** All lessons, in the recommended order. */
export const LESSONS: readonly LessonEntry[] = [
  entry('rumour', 2, () => import('./rumour/lesson.ts')),
  entry('asking', 2, () => import('./asking/lesson.ts')),
  entry('noticing', 3, () => import('./noticing/lesson.ts')),
  entry('suspicion', 3, () => import('./suspicion/lesson.ts')),
  entry('patience', 2, () => import('./patience/lesson.ts')),
  entry('growing', 3, () => import('./growing/lesson.ts')),
  entry('pause', 1, () => import('./pause/lesson.ts')),
  entry('clock', 3, () => import('./clock/lesson.ts')),
  entry('zombies', 3, () => import('./zombies/lesson.ts')),
  entry('healing', 3, () => import('./healing/lesson.ts')),
  entry('accused', 3, () => import('./accused/lesson.ts')),
  entry('learning', 3, () => import('./learning/lesson.ts')),
  entry('watchman', 2, () => import('./watchman/lesson.ts')),
  entry('cost', 2, () => import('./cost/lesson.ts')),
]

function entry(name: string, minutes: number, importModule: () => Promise<LessonModule>): LessonEntry {
  return { name, minutes, load: () => importModule().then(({ lesson, texts }) => [lesson, texts]) }
}
