/** The invariant registry. */
import { BELIEF_INVARIANTS } from './beliefs.ts'
import { DATA_INVARIANTS } from './data.ts'
import type { Invariant } from './invariant.ts'
import { MESSAGE_INVARIANTS } from './messages.ts'
import { NEIGHBOUR_INVARIANTS } from './neighbours.ts'
import { PARTIAL_VIEW_INVARIANTS } from './partial-views.ts'
import { AGREEMENT_INVARIANTS, REAL_SYSTEM_INVARIANTS } from './real-systems.ts'
import { TIMESTAMP_INVARIANTS } from './timestamps.ts'

/** All invariants that can be checked on a single run. */
export const INVARIANTS: readonly Invariant[] = [
  ...MESSAGE_INVARIANTS,
  ...BELIEF_INVARIANTS,
  ...TIMESTAMP_INVARIANTS,
  ...NEIGHBOUR_INVARIANTS,
  ...REAL_SYSTEM_INVARIANTS,
  ...AGREEMENT_INVARIANTS,
  ...DATA_INVARIANTS,
  ...PARTIAL_VIEW_INVARIANTS,
]
