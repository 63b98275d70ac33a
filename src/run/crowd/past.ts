import type { Column } from '../../fleet/crowd/column.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import { type CrowdProgress, type CrowdView, MOST_COLUMNS } from './state.ts'
import type { CrowdStore } from './store.ts'

/** Finds out beside a crowd what was believed of a member before it was looked at. */
export interface CrowdPast {
  /** Finds it out up to a round, and puts it before what is known. */
  find(until: number): Promise<void>
  /** Nobody wants to know any more. */
  end(): void
}

/** Nothing is being found out yet. */
export function createCrowdPast(store: CrowdStore, start: () => CrowdWorkers): CrowdPast {
  let worker: CrowdWorkers | null = null
  const end = (): void => {
    worker?.dispose()
    worker = null
    store.change({ past: null })
  }
  return {
    end,
    async find(until) {
      const state = store.state()
      if (state === null) return
      const sent = start()
      worker = sent
      const first = Math.max(0, until - MOST_COLUMNS + 1)
      const earlier = await recall(sent, state, { first, until }, (past) => {
        if (worker === sent) store.change({ past })
      })
      const now = store.state()
      if (worker !== sent || now === null) return
      end()
      store.change({
        columns: [...earlier, ...now.columns],
        shown: now.shown + earlier.length,
        isNext: false,
      })
    },
  }
}

/** A crowd of a thousand runs a hundred rounds a second, and nobody reads so many signs of life. */
const STRIDE = 10

/**
 * What all believed of a member in the rounds from `first` on and before `until`. Another worker runs them again from the
 * start, while the crowd goes on. Nothing, when there is no memory for both.
 */
export async function recall(
  worker: CrowdWorkers,
  { scenario, member }: CrowdView,
  { first, until }: { readonly first: number; readonly until: number },
  tell: (progress: CrowdProgress) => void,
): Promise<readonly Column[]> {
  const columns: Column[] = []
  for (let rounds = first; rounds < until; rounds++) {
    const answer = await worker.run({ scenario, rounds, member, close: null, block: null })
    if ('shard' in answer || 'fits' in answer) return []
    columns.push(answer)
    if (rounds % STRIDE === 0) tell({ round: rounds, until: until - 1 })
  }
  return columns
}
