import type { GossipMode } from '../../core/theory.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import type { CrowdStore } from './store.ts'

/** Computes the theoretical spread curve in a separate worker. */
export interface CrowdTheory {
  /** Resets for a new cluster. `manner` is null if there is no theory for it. */
  begin(manner: GossipMode | null): void
  /** Computes the curve once. It takes seconds, so call it only when it can be shown. */
  compute(): Promise<void>
}

export function createCrowdTheory(store: CrowdStore, start: () => CrowdWorkers): CrowdTheory {
  let worker: CrowdWorkers | null = null
  /** The gossip mode, until the curve has been requested. */
  let manner: GossipMode | null = null
  return {
    begin(known) {
      worker?.dispose()
      worker = null
      manner = known
    },
    async compute() {
      const state = store.state()
      const known = manner
      if (state === null || known === null) return
      manner = null
      const started = start()
      worker = started
      const theory = await started.computeTheory(state.scenario.nodes, known)
      started.dispose()
      if (started === worker) store.change({ theory })
    },
  }
}
