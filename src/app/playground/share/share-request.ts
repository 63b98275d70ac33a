/** Opens the Share dialog from anywhere on the page. */
import { createStore } from '../../../session/store.ts'
import type { LessonJson } from '../../lessons/custom/custom-lesson.ts'

/** What to share: the run, the Lessons or Experiments page that is showing, or a custom lesson. */
export type ShareSubject = 'run' | 'page' | LessonJson

/** The subject is null while the dialog is closed. */
export const shareRequest = createStore<{ readonly subject: ShareSubject | null }>({ subject: null })
