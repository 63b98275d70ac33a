/** Two protocols race with one round and one network, and otherwise with their own settings, whichever is on the page. */

import type { ProtocolSettings } from '../../session/commands/new-cluster.ts'
import { comparisonScenario, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { withLinkedChanges, withoutLinkedChanges } from '../../session/original-system.ts'
import { LATENCY, NETWORK, paramsForProtocol } from '../../session/rerun/other-protocol.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'

/** Starts SWIM with every member known. */
export const ACQUAINTED: Variation = { name: 'acquainted', value: true }

/** Returns the changes that alter one setting. Another protocol would otherwise bring its own round and latency. */
export function changesFor(
  change: Variation,
  scenario: Scenario,
  registry: Registry,
  remembered?: ProtocolSettings,
): readonly Variation[] {
  if (change.name !== 'protocol') return withLinkedChanges(change, scenario)
  const params = paramsForProtocol(scenario, String(change.value), registry, remembered)
  return [change, ...Object.entries(params).map(([name, value]) => ({ name, value }))]
}

/** Returns the scenario with the latency that the other run needs; null if its own will do. */
export function withLatencyIn(
  other: readonly Variation[],
  scenario: Scenario,
  registry: Registry,
): Scenario | null {
  const changes = other.filter(({ name }) => LATENCY.includes(name))
  if (changes.every(({ name, value }) => scenario.params[name] === value)) return null
  const changed = comparisonScenario(scenario, { ...NO_DIFFERENCE, changes }, registry)
  return changed.ok ? changed.value : null
}

/** Omits the changes that only keep a setting. Another protocol's latency and its start have notes of their own. */
export function visibleChanges(changes: readonly Variation[], scenario: Scenario): readonly Variation[] {
  const isOther = changes.some(({ name, value }) => name === 'protocol' && value !== scenario.protocol)
  return withoutLinkedChanges(changes, scenario).filter(({ name, value }) => {
    const isKept = (isOther || NETWORK.includes(name)) && value === scenario.params[name]
    return !isKept && !(isOther && [...LATENCY, ACQUAINTED.name].includes(name))
  })
}

/** Returns the shortest and longest latency in ms that another protocol has brought along; null if it has not. */
export function ownLatencyOf(other: Scenario, scenario: Scenario): readonly number[] | null {
  const [own, main] = [latencyMs(other), latencyMs(scenario)]
  return other.protocol === scenario.protocol || own.every((ms, end) => ms === main[end]) ? null : own
}

export function latencyMs({ params }: Scenario): readonly number[] {
  const { latencyMinTicks, latencyMaxTicks, roundMs, ticksPerRound } = params
  return [latencyMinTicks, latencyMaxTicks].map((ticks) => (ticks * roundMs) / ticksPerRound)
}
