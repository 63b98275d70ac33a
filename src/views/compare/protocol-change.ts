/** A comparison with another protocol keeps the round and the network, so that the protocol is all that differs. */

import { comparisonScenario, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { withLinkedChanges, withoutLinkedChanges } from '../../session/original-system.ts'
import { LATENCY, NETWORK, paramsForProtocol } from '../../session/rerun/other-protocol.ts'
import { LATENCY_MAX_TICKS, LATENCY_MIN_TICKS } from '../../sim/core/parameters/cluster-parameters.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'

/** Starts SWIM with every member known. */
export const ACQUAINTED: Variation = { name: 'acquainted', value: true }

/** Returns the changes that alter one setting. Another protocol would otherwise bring its own round and latency. */
export function changesFor(change: Variation, scenario: Scenario, registry: Registry): readonly Variation[] {
  if (change.name !== 'protocol') return withLinkedChanges(change, scenario)
  const params = paramsForProtocol(scenario, String(change.value), registry)
  return [change, ...Object.entries(params).map(([name, value]) => ({ name, value }))]
}

/**
 * Returns the scenario with a network that `protocol` works with too; null if its own will do. It is a fixed latency
 * of one tick where that is enough, so that the run keeps its ticks.
 */
export function withNetworkFor(protocol: string, scenario: Scenario, registry: Registry): Scenario | null {
  const latencyFor = (base: Scenario): readonly Variation[] =>
    changesFor({ name: 'protocol', value: protocol }, base, registry).filter(({ name }) =>
      LATENCY.includes(name),
    )
  const suits = (base: Scenario): boolean =>
    latencyFor(base).every(({ name, value }) => base.params[name] === value)
  if (suits(scenario)) return null
  const oneTick = [LATENCY_MIN_TICKS, LATENCY_MAX_TICKS].map(({ name }) => ({ name, value: 1 }))
  for (const changes of [oneTick, latencyFor(scenario)]) {
    const changed = comparisonScenario(scenario, { ...NO_DIFFERENCE, changes }, registry)
    if (changed.ok && suits(changed.value)) return changed.value
  }
  return null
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
