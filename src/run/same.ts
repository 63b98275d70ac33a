/** Compares actions and scenarios by value. */
import type { Action, Scenario } from '../core/scenario.ts'

/** Returns a string that is equal for flat records with equal contents. */
export function keyOf(record: object): string {
  return JSON.stringify(Object.entries(record).sort())
}

export function sameScenario(one: Scenario, other: Scenario): boolean {
  const keyed = ({ params, actions, ...rest }: Scenario): string =>
    [rest, params, ...actions].map(keyOf).join()
  return keyed(one) === keyed(other)
}

/** Multiset difference: the actions that have no counterpart in `others`. */
export function leftOver(actions: readonly Action[], others: readonly Action[]): readonly Action[] {
  const counts = new Map<string, number>()
  for (const other of others) counts.set(keyOf(other), (counts.get(keyOf(other)) ?? 0) + 1)
  return actions.filter((action) => {
    const count = counts.get(keyOf(action)) ?? 0
    counts.set(keyOf(action), count - 1)
    return count <= 0
  })
}
