import { TIMESTAMP_INVARIANTS } from './ages.ts'
import { BELIEF_INVARIANTS } from './beliefs.ts'
import type { Invariant } from './law.ts'
import { MESSAGE_INVARIANTS } from './messages.ts'
import { AGREEMENT_INVARIANTS, REAL_SYSTEM_INVARIANTS } from './real.ts'

/** All invariants that can be checked on a single run. */
export const INVARIANTS: readonly Invariant[] = [
  ...MESSAGE_INVARIANTS,
  ...BELIEF_INVARIANTS,
  ...TIMESTAMP_INVARIANTS,
  ...REAL_SYSTEM_INVARIANTS,
  ...AGREEMENT_INVARIANTS,
]
