/** The list of lessons. Each lesson is loaded on demand, together with its texts. */
import type { Lesson } from './lesson.ts'
import type { LessonTranslations } from './lesson-text.ts'

export interface LessonEntry {
  /** The lesson's name in `?lesson=`. */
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
  entry('rumour', 2, () => import('./rumour-spreading/lesson.ts')),
  entry('asking', 2, () => import('./push-pull/lesson.ts')),
  entry('noticing', 3, () => import('./failure-detection/lesson.ts')),
  entry('suspicion', 3, () => import('./swim-suspicion/lesson.ts')),
  entry('patience', 2, () => import('./timeouts/lesson.ts')),
  entry('growing', 3, () => import('./cluster-size/lesson.ts')),
  entry('pause', 1, () => import('./process-pauses/lesson.ts')),
  entry('clock', 3, () => import('./clock-skew/lesson.ts')),
  entry('zombies', 3, () => import('./zombies/lesson.ts')),
  entry('healing', 3, () => import('./partitions/lesson.ts')),
  entry('accused', 3, () => import('./lifeguard/lesson.ts')),
  entry('learning', 3, () => import('./phi-accrual/lesson.ts')),
  entry('watchman', 2, () => import('./central-monitor/lesson.ts')),
  entry('cost', 2, () => import('./message-cost/lesson.ts')),
]

function entry(name: string, minutes: number, importModule: () => Promise<LessonModule>): LessonEntry {
  return { name, minutes, load: () => importModule().then(({ lesson, texts }) => [lesson, texts]) }
}
