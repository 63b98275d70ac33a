/** Scales the page's scenario up to thousands of nodes. */

import { crowd } from '../../../session/crowd/crowd.ts'
import { suggestShards } from '../../../session/crowd/shards.ts'
import { type Registry, readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import { DECLARATIONS } from '../../../sim/protocols/registry.ts'
import { NARROW } from '../../../ui/use-media.ts'
import { modelledGossipMode } from '../../../views/spread/applicability.ts'
import { displayModeOf } from './display-mode.ts'
import { safeTimeoutRounds, timeoutRoundsOf, withTimeoutRounds } from './timeouts.ts'

/** Whether the protocol can start with full member lists. */
export function canStartConverged({ params }: Scenario): boolean {
  return 'acquainted' in params
}

/**
 * Returns a scenario with the same seed and the protocol's defaults. The scenario is unchanged if it already
 * uses that protocol, or if the protocol is unknown.
 */
export function withProtocol(protocol: string, scenario: Scenario, registry: Registry): Scenario {
  if (protocol === scenario.protocol) return scenario
  const defaults = readScenario({ protocol, seed: scenario.seed }, registry)
  return defaults.ok ? defaults.value : scenario
}

/** Returns the protocol's gossip modes; none if it does not exchange lists every round. */
export function gossipModesOf({ protocol }: Scenario): readonly string[] {
  const parameter = DECLARATIONS.find(({ name }) => name === protocol)?.parameters.find(
    ({ name }) => name === 'exchange',
  )
  return parameter?.kind === 'choice' && displayModeOf(protocol) === 'news' ? parameter.choices : []
}

/** Returns the scenario with the given gossip mode, if the protocol supports it. */
export function withGossipMode(exchange: string | null, scenario: Scenario): Scenario {
  return exchange !== null && gossipModesOf(scenario).includes(exchange)
    ? { ...scenario, params: { ...scenario.params, exchange } }
    : scenario
}

/** Returns the scenario with a new node count and no scheduled faults. */
export function scaleUp(scenario: Scenario, nodes: number): Scenario {
  // Drop any script: thousands of nodes need the built-in protocol.
  const { code: _, ...plain } = scenario
  // Otherwise the joins of thousands of nodes would be the only updates for a long time.
  const params = canStartConverged(scenario) ? { ...plain.params, acquainted: true } : plain.params
  return { ...plain, nodes, params, actions: [] }
}

/** Whether the timeout is short enough to cause false positives at this size. */
export function hasShortTimeout(scaled: Scenario): boolean {
  const timeout = timeoutRoundsOf(scaled)
  return timeout !== null && timeout < safeTimeoutRounds(scaled)
}

/** Returns the default worker count on this machine. A phone has no memory for more than one. */
export function defaultShards(scenario: Scenario): number {
  return matchMedia(NARROW).matches ? 1 : suggestShards(scenario, navigator.hardwareConcurrency)
}

/** Starts a large cluster, by default with the timeout raised to a safe value for its size. */
export function startScaledUp(scaled: Scenario, raisesTimeout = true, shards = defaultShards(scaled)): void {
  const scenario =
    raisesTimeout && hasShortTimeout(scaled) ? withTimeoutRounds(scaled, safeTimeoutRounds(scaled)) : scaled
  crowd.begin(scenario, modelledGossipMode(scenario), shards)
}
