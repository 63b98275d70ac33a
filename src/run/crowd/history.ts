/** The crowds that were left by an act or a new start, so that no run is lost. */
import type { Manner } from '../../core/theory.ts'
import type { CrowdState, CrowdView, LeftCrowd } from './state.ts'

/** So many steps can be taken back. */
export const MOST_LEFT = 64

/**
 * A history with this crowd at its end; `round` is the last that was seen of it. Only the newest keeps its columns, which
 * can weigh 100 MB: an older one is run again from its start.
 */
export function historyWith(
  history: readonly LeftCrowd[],
  state: CrowdState,
  round: number,
  manner: Manner | null,
): readonly LeftCrowd[] {
  const { scenario, member, close, marks, shards, columns } = state
  const view: CrowdView = { scenario, member, close, marks }
  const older = history.slice(1 - MOST_LEFT).map((one) => ({ ...one, columns: [] }))
  // Columns that begin late, as while a member's past is being found out, would stay so.
  return [...older, { view, round, manner, shards, columns: columns[0]?.round === 0 ? columns : [] }]
}
