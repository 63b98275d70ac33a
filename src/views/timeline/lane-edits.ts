import type { Action, Scenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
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
  let last: Promise<unknown> = Promise.resolve()
  const find = ({ actions }: Scenario, key: number): Action | undefined =>
    actions.find((action) => keys.of(action) === key)
  return {
    async actionOf(key) {
      await Promise.allSettled([last])
      return find(run.store.get().scenario, key)
    },
    async edit(key, next) {
      last = run.reviseBy((scenario) => {
        const old = find(scenario, key)
        if (old === undefined) return []
        if (next !== null) keys.handOver(old, next)
        return [{ old, next }]
      })
      await last
    },
  }
}
