/** A view may wish that what it shows of one run is measured over many; the page's shell answers. */
import type { Variation } from '../core/change.ts'
import { createStore } from '../run/store.ts'

export interface MeasureWish {
  /** What is different in the other half of the runs; null where all are of one kind. */
  readonly change: Variation | null
}

export const measureWish = createStore<{ readonly wish: MeasureWish | null }>({ wish: null })
