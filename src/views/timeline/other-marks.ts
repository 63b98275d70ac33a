/** What parts of the page put on the time line that is no news of the run. */
import { createStore } from '../../run/store.ts'
import type { TimelineMark } from './marks.ts'

export const otherMarks = createStore<{ readonly marks: readonly TimelineMark[] }>({ marks: [] })
