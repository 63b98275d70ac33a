/** Timeline marks added by other components, such as the point where a comparison diverges. */
import { createStore } from '../../run/store.ts'
import type { TimelineMark } from './marks.ts'

export const extraMarks = createStore<{ readonly marks: readonly TimelineMark[] }>({ marks: [] })
