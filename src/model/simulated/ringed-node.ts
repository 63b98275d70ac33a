/** What the side panel tells the graph: which node to ring, and whether the sentences of that node's path are in view. */
import { createStore } from '../../session/store.ts'
import type { ViewStateStore } from '../../session/view-state.ts'
import { perObject } from '../../sim/core/per-object.ts'

interface RingedNode {
  /** The node whose line the age chart follows, while the chart is shown. */
  readonly charted: number | null
  /** The node whose belief the panel explains, while it does. */
  readonly explained: number | null
  readonly hasSentences: boolean
}

export const ringedNodeOf = perObject((_: ViewStateStore) =>
  createStore<RingedNode>({ charted: null, explained: null, hasSentences: false }),
)
