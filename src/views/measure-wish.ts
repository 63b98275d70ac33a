/** Lets a view ask the shell to open an experiment that repeats the current run with many seeds. */
import type { Variation } from '../core/change.ts'
import { createStore } from '../run/store.ts'

export interface ExperimentRequest {
  /** The variation applied to half of the runs, or null for none. */
  readonly change: Variation | null
}

export const experimentRequest = createStore<{ readonly wish: ExperimentRequest | null }>({ wish: null })
