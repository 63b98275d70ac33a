/** Remembers how many rounds a followed update took at each cluster size, so that two sizes can be compared. */
import { recordKey } from '../../../session/equality.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'

/** By settings, then by size. */
const measured = new Map<string, Map<number, number>>()

/** The timeouts are left out, because a large cluster gets longer ones. */
function keyOf({ protocol, params }: Scenario): string {
  return recordKey({ ...params, protocol, tFailMs: 0, tCleanupMs: 0 })
}

export function rememberSpreadTime(scenario: Scenario, rounds: number): void {
  const key = keyOf(scenario)
  measured.set(key, new Map(measured.get(key)).set(scenario.nodes, rounds))
}

export function spreadTimeAtOtherSize(scenario: Scenario): [nodes: number, rounds: number] | undefined {
  return [...(measured.get(keyOf(scenario)) ?? [])].findLast(([nodes]) => nodes !== scenario.nodes)
}
