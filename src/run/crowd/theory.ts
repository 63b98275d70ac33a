import type { Manner } from '../../core/theory.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import type { CrowdStore } from './store.ts'

/** Reckons beside a crowd how news should spread in it. */
export interface CrowdTheory {
  /** Another crowd begins; `manner` is null where no theory knows it. */
  begin(manner: Manner | null): void
  /** Reckons, unless that was done. It takes seconds, and so nobody asks before it can be shown. */
  reckon(): Promise<void>
}

/** Nothing is reckoned yet. */
export function createCrowdTheory(store: CrowdStore, start: () => CrowdWorkers): CrowdTheory {
  let worker: CrowdWorkers | null = null
  /** Of which the theory is not asked for yet. */
  let manner: Manner | null = null
  return {
    begin(known) {
      worker?.dispose()
      worker = null
      manner = known
    },
    async reckon() {
      const state = store.state()
      const known = manner
      if (state === null || known === null) return
      manner = null
      const asked = start()
      worker = asked
      const theory = await asked.reckon(state.scenario.nodes, known)
      asked.dispose()
      if (asked === worker) store.change({ theory })
    },
  }
}
