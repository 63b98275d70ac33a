/** The node whose line the age chart follows. The chart sets it while it is shown, and the graph marks that node. */
import { createStore } from '../../session/store.ts'
import type { ViewStateStore } from '../../session/view-state.ts'
import { perObject } from '../../sim/core/per-object.ts'

export const chartedObserverOf = perObject((_: ViewStateStore) =>
  createStore<{ readonly observer: number | null }>({ observer: null }),
)
