import type { Action } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { createTurns } from '../../run/turns.ts'
import type { LaneKeys } from './lane-keys.ts'

/**
 * A hand is quicker than the run, and each edit puts another action in the place of a bar's. So a bar is named by its
 * key, and its action is looked up only when the edits before are done.
 */
export interface LaneEdits {
  /** The action of a bar; undefined if it was taken out. */
  actionOf(key: number): Promise<Action | undefined>
  /** Puts another action in the place of a bar's, or nothing. */
  edit(key: number, next: Action | null): Promise<void>
}

/** Edits what a run has scheduled. The run itself shows what it refuses. */
export function createLaneEdits(run: Run, keys: LaneKeys): LaneEdits {
  const inTurn = createTurns()
  const find = (key: number): Action | undefined =>
    run.store.get().scenario.actions.find((action) => keys.of(action) === key)
  return {
    actionOf: (key) => inTurn(async () => find(key)),
    edit: (key, next) =>
      inTurn(async () => {
        const old = find(key)
        if (old === undefined) return
        if (next !== null) keys.handOver(old, next)
        await run.revise([{ old, next }])
      }),
  }
}
