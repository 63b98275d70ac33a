/**
 * Works out the settings for comparing two protocols. Both get the same round length and network, and each keeps its
 * other settings, no matter which of the two is the main run.
 */

import type { ProtocolSettings } from '../../session/commands/new-cluster.ts'
import { comparisonScenario, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { withLinkedChanges, withoutLinkedChanges } from '../../session/original-system.ts'
import { NETWORK, paramsForProtocol } from '../../session/rerun/other-protocol.ts'
import { LATENCY } from '../../sim/core/parameters/cluster-parameters.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'

/** Starts SWIM with every member known. */
export const ACQUAINTED: Variation = { name: 'acquainted', value: true }

/**
 * Returns a change together with the changes that it implies. For a change of protocol these are all of its
 * parameters, because it would otherwise get its default round length and latency.
 */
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

/**
 * Returns the scenario with the latency from the `other` run's changes; null if it has that already, or would be
 * invalid.
 */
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

/**
 * Returns the changes to list in a run's name. It omits implied changes, and those that only carry a value over. For
 * another protocol it also omits the latency and `acquainted`, which have their own notes.
 */
export function visibleChanges(changes: readonly Variation[], scenario: Scenario): readonly Variation[] {
  const isOtherProtocol = changes.some(
    ({ name, value }) => name === 'protocol' && value !== scenario.protocol,
  )
  return withoutLinkedChanges(changes, scenario).filter(({ name, value }) => {
    const isKept = (isOtherProtocol || NETWORK.includes(name)) && value === scenario.params[name]
    return !isKept && !(isOtherProtocol && [...LATENCY, ACQUAINTED.name].includes(name))
  })
}

/** Returns the other run's minimum and maximum latency in ms; null unless both its protocol and its latency differ. */
export function ownLatencyOf(other: Scenario, scenario: Scenario): readonly number[] | null {
  const [own, main] = [latencyMs(other), latencyMs(scenario)]
  return other.protocol === scenario.protocol || own.every((ms, end) => ms === main[end]) ? null : own
}

/** Returns the minimum and maximum latency. */
export function latencyMs({ params }: Scenario): readonly number[] {
  const { latencyMinTicks, latencyMaxTicks, roundMs, ticksPerRound } = params
  return [latencyMinTicks, latencyMaxTicks].map((ticks) => (ticks * roundMs) / ticksPerRound)
}
