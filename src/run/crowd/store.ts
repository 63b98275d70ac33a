import { createStore, type Watched } from '../store.ts'
import type { CrowdState } from './state.ts'

export interface CrowdStore extends Watched<{ readonly state: CrowdState | null }> {
  state(): CrowdState | null
  /** Merges a partial state. Does nothing while there is no cluster. */
  change(part: Partial<CrowdState>): void
  /** Replaces the whole state. */
  renew(state: CrowdState): void
}

export function createCrowdStore(): CrowdStore {
  const { get, set, watch } = createStore<{ readonly state: CrowdState | null }>({ state: null })
  return {
    get,
    watch,
    state: () => get().state,
    change(part) {
      const { state } = get()
      if (state) set({ state: { ...state, ...part } })
    },
    renew: (state) => set({ state }),
  }
}
