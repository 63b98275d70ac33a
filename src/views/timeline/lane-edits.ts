/** Applies edits to scheduled actions, identified by keys that survive each edit. */

import type { RunHandle } from '../../session/session.ts'
import { recordKey } from '../../sim/core/same-scenario.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'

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
export function createLaneEdits(run: RunHandle, keys: LaneKeys): LaneEdits {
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

/** Stable keys for scheduled actions, so that a bar keeps the focus across an edit. */
export interface LaneKeys {
  of(action: Action): number
  /** Gives `from`'s key to the next action that equals `to`. */
  handOver(from: Action, to: Action): void
}

export function createLaneKeys(): LaneKeys {
  const keysByAction = new WeakMap<Action, number>()
  let next = 0
  let pending: { readonly key: number; readonly content: string } | null = null
  const keyFor = (action: Action): number => {
    if (pending === null || pending.content !== recordKey(action)) return next++
    const { key } = pending
    pending = null
    return key
  }
  const of = (action: Action): number => {
    const key = keysByAction.get(action) ?? keyFor(action)
    keysByAction.set(action, key)
    return key
  }
  return {
    of,
    handOver(from, to) {
      pending = { key: of(from), content: recordKey(to) }
    },
  }
}
