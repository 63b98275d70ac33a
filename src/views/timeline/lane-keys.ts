import type { Action } from '../../core/scenario.ts'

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
  const contentOf = (action: Action): string => JSON.stringify(Object.entries(action).sort())
  const keyFor = (action: Action): number => {
    if (pending === null || pending.content !== contentOf(action)) return next++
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
      pending = { key: of(from), content: contentOf(to) }
    },
  }
}
