import type { GossipMode } from '../../core/theory.ts'
import type { CrowdHistoryEntry, CrowdState, CrowdView } from './state.ts'

/** The maximum number of undo steps. */
export const MAX_CROWD_HISTORY = 64

/**
 * Appends the current cluster to a history. `round` is its last shown round. Only the newest entry keeps its
 * samples, which can take 100 MB; older ones are replayed from the start.
 */
export function pushCrowdHistory(
  history: readonly CrowdHistoryEntry[],
  state: CrowdState,
  round: number,
  manner: GossipMode | null,
): readonly CrowdHistoryEntry[] {
  const { scenario, member, close, marks, shards, samples } = state
  const view: CrowdView = { scenario, member, close, marks }
  const older = history.slice(1 - MAX_CROWD_HISTORY).map((one) => ({ ...one, samples: [] }))
  // Samples that start late, as during a backfill, would never be completed.
  return [...older, { view, round, manner, shards, samples: samples[0]?.round === 0 ? samples : [] }]
}
