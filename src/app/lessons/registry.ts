/** The list of lessons. Each lesson is loaded on demand, together with its texts. */
import type { Lesson } from '../../lessons/lesson.ts'
import type { LessonTranslations } from '../../lessons/lesson-text.ts'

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
  entry('rumour', 2, () => import('../../lessons/rumour/lesson.ts')),
  entry('asking', 2, () => import('../../lessons/asking/lesson.ts')),
  entry('noticing', 3, () => import('../../lessons/noticing/lesson.ts')),
  entry('suspicion', 3, () => import('../../lessons/suspicion/lesson.ts')),
  entry('patience', 2, () => import('../../lessons/patience/lesson.ts')),
  entry('growing', 3, () => import('../../lessons/growing/lesson.ts')),
  entry('pause', 1, () => import('../../lessons/pause/lesson.ts')),
  entry('clock', 3, () => import('../../lessons/clock/lesson.ts')),
  entry('zombies', 3, () => import('../../lessons/zombies/lesson.ts')),
  entry('healing', 3, () => import('../../lessons/healing/lesson.ts')),
  entry('accused', 3, () => import('../../lessons/accused/lesson.ts')),
  entry('learning', 3, () => import('../../lessons/learning/lesson.ts')),
  entry('watchman', 2, () => import('../../lessons/watchman/lesson.ts')),
  entry('cost', 2, () => import('../../lessons/cost/lesson.ts')),
]

function entry(name: string, minutes: number, importModule: () => Promise<LessonModule>): LessonEntry {
  return { name, minutes, load: () => importModule().then(({ lesson, texts }) => [lesson, texts]) }
}
