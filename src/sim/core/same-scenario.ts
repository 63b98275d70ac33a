/** Compares scenarios and their parts by value, whatever the order of their keys. */
import type { Scenario } from './scenario.ts'

/** Returns a string that is equal for flat records with equal contents. */
export function recordKey(record: object): string {
  return JSON.stringify(Object.entries(record).sort())
}

/** Returns a string that is equal for equal scenarios. */
export function scenarioKey({ params, actions, code, ...rest }: Scenario): string {
  return [rest, params, code ?? {}, ...actions].map(recordKey).join()
}

export function sameScenario(one: Scenario, other: Scenario): boolean {
  return one === other || scenarioKey(one) === scenarioKey(other)
}
