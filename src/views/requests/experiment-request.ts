/** Lets a view ask the shell to open an experiment that repeats the current run with many seeds. */

import { createStore } from '../../session/store.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'

export interface ExperimentRequest {
  /** The variation applied to half of the runs, or null for none. */
  readonly change: Variation | null
}

export const experimentRequest = createStore<{ readonly request: ExperimentRequest | null }>({
  request: null,
})
