import type { Action, Scenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import type { LaneKeys } from './lane-keys.ts'

/**
 * The user can edit faster than the run applies edits, and each edit replaces the action. So a bar is
 * identified by its key, and its action is looked up only after earlier edits have finished.
 */
export interface LaneEdits {
  /** Resolves to a bar's action, or undefined if it was removed. */
  actionOf(key: number): Promise<Action | undefined>
  /** Replaces a bar's action, or removes it if `next` is null. */
  edit(key: number, next: Action | null): Promise<void>
}

/** Creates the editor for a run's schedule. The run itself reports rejected edits. */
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
