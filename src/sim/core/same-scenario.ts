/** Compares scenarios and their parts by value, whatever the order of their keys. */
import type { Scenario } from './scenario.ts'

/** Returns a string that is equal for flat records with equal contents. */
export function recordKey(record: object): string {
  return JSON.stringify(Object.entries(record).sort())
}

export function sameScenario(one: Scenario, other: Scenario): boolean {
  const keyed = ({ params, actions, code, ...rest }: Scenario): string =>
    [rest, params, code ?? {}, ...actions].map(recordKey).join()
  return one === other || keyed(one) === keyed(other)
}
