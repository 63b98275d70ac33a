import type { RoundSample } from '../../fleet/crowd/column.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import { type CrowdProgress, type CrowdView, MAX_ROUND_SAMPLES } from './state.ts'
import type { CrowdStore } from './store.ts'

/** Backfills the samples of the rounds before a member got the focus. */
export interface CrowdBackfill {
  /** Computes the samples before a round and prepends them. */
  find(until: number): Promise<void>
  /** Cancels the backfill. */
  cancel(): void
}

export function createCrowdBackfill(store: CrowdStore, start: () => CrowdWorkers): CrowdBackfill {
  let worker: CrowdWorkers | null = null
  const cancel = (): void => {
    worker?.dispose()
    worker = null
    store.change({ past: null })
  }
  return {
    cancel,
    async find(until) {
      const state = store.state()
      if (state === null) return
      const started = start()
      worker = started
      const first = Math.max(0, until - MAX_ROUND_SAMPLES + 1)
      const earlier = await replayRoundSamples(started, state, { first, until }, (past) => {
        if (worker === started) store.change({ past })
      })
      const now = store.state()
      if (worker !== started || now === null) return
      cancel()
      store.change({
        samples: [...earlier, ...now.samples],
        shown: now.shown + earlier.length,
        isNext: false,
      })
    },
  }
}

/** Rounds between progress reports. A thousand nodes run about a hundred rounds per second. */
const PROGRESS_ROUNDS = 10

/**
 * Replays the samples of the rounds in [first, until) in a separate worker while the cluster continues.
 * Returns none if there is not enough memory for both.
 */
export async function replayRoundSamples(
  worker: CrowdWorkers,
  { scenario, member }: CrowdView,
  { first, until }: { readonly first: number; readonly until: number },
  onProgress: (progress: CrowdProgress) => void,
): Promise<readonly RoundSample[]> {
  const columns: RoundSample[] = []
  for (let rounds = first; rounds < until; rounds++) {
    const response = await worker.run({ scenario, rounds, member, close: null, block: null })
    if ('shard' in response || 'fits' in response) return []
    columns.push(response)
    if (rounds % PROGRESS_ROUNDS === 0) onProgress({ round: rounds, until: until - 1 })
  }
  return columns
}
