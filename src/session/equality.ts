/** Compares lists by their items. */

import { recordKey } from '../sim/core/same-scenario.ts'
import type { Action } from '../sim/core/scenario.ts'

export function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((each, i) => each === b[i])
}

/** Multiset difference: the actions that have no counterpart in `others`. */
export function subtractActions(actions: readonly Action[], others: readonly Action[]): readonly Action[] {
  const counts = new Map<string, number>()
  for (const other of others) counts.set(recordKey(other), (counts.get(recordKey(other)) ?? 0) + 1)
  return actions.filter((action) => {
    const count = counts.get(recordKey(action)) ?? 0
    counts.set(recordKey(action), count - 1)
    return count <= 0
  })
}
