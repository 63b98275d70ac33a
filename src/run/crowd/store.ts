import { createStore, type Watched } from '../store.ts'
import type { CrowdState } from './state.ts'

/** Where all that moves a crowd keeps what is known of it. */
export interface CrowdStore extends Watched<{ readonly state: CrowdState | null }> {
  state(): CrowdState | null
  /** Replaces what is named; nothing, while there is no crowd. */
  change(part: Partial<CrowdState>): void
  /** Another crowd takes the place of the last. */
  renew(state: CrowdState): void
}

/** A store that knows of no crowd yet. */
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
