import { AGE_LAWS } from './ages.ts'
import { BELIEF_LAWS } from './beliefs.ts'
import { DECIDING_LAWS } from './deciding.ts'
import type { Law } from './law.ts'
import { MESSAGE_LAWS } from './messages.ts'
import { REAL_LAWS } from './real.ts'

/** All invariants that can be checked on a single run. */
export const LAWS: readonly Law[] = [
  ...MESSAGE_LAWS,
  ...BELIEF_LAWS,
  ...AGE_LAWS,
  ...REAL_LAWS,
  ...DECIDING_LAWS,
]
