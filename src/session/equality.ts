/** Compares lists, actions and scenarios by value. */
import type { Action, Scenario } from '../sim/core/scenario.ts'

export function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((each, i) => each === b[i])
}

/** Returns a string that is equal for flat records with equal contents. */
export function recordKey(record: object): string {
  return JSON.stringify(Object.entries(record).sort())
}

export function sameScenario(one: Scenario, other: Scenario): boolean {
  const keyed = ({ params, actions, ...rest }: Scenario): string =>
    [rest, params, ...actions].map(recordKey).join()
  return keyed(one) === keyed(other)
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
