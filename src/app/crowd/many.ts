/** Scales the page's scenario up to thousands of nodes. */
import { type Registry, readScenario, type Scenario } from '../../core/scenario.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { crowd } from '../../run/crowd/crowd.ts'
import { suggestShards } from '../../run/crowd/shards.ts'
import { NARROW } from '../../ui/use-media.ts'
import { knownManner } from '../../views/spread/premise.ts'
import { amplePatience, patienceOf, withPatience } from './patience.ts'
import { tellingOf } from './telling.ts'

/** Whether the protocol can start with full member lists. */
export function canBeAcquainted({ params }: Scenario): boolean {
  return 'acquainted' in params
}

/**
 * Returns a scenario with the same seed and the protocol's defaults. The scenario is unchanged if it already uses
 * that protocol, or if the protocol is unknown.
 */
export function speaking(protocol: string, scenario: Scenario, registry: Registry): Scenario {
  if (protocol === scenario.protocol) return scenario
  const defaults = readScenario({ protocol, seed: scenario.seed }, registry)
  return defaults.ok ? defaults.value : scenario
}

/** Returns the protocol's gossip modes; none if it does not exchange lists every round. */
export function exchangesOf({ protocol }: Scenario): readonly string[] {
  const parameter = DECLARATIONS.find(({ name }) => name === protocol)?.parameters.find(
    ({ name }) => name === 'exchange',
  )
  return parameter?.kind === 'choice' && tellingOf(protocol) === 'news' ? parameter.choices : []
}

/** Returns the scenario with the given gossip mode, if the protocol supports it. */
export function exchanging(exchange: string | null, scenario: Scenario): Scenario {
  return exchange !== null && exchangesOf(scenario).includes(exchange)
    ? { ...scenario, params: { ...scenario.params, exchange } }
    : scenario
}

/** Returns the scenario with a new node count and no scheduled faults. */
export function manyOf(scenario: Scenario, nodes: number): Scenario {
  // Drop any script: thousands of nodes need the built-in protocol.
  const { code: _, ...plain } = scenario
  // Otherwise the joins of thousands of nodes would be the only updates for a long time.
  const params = canBeAcquainted(scenario) ? { ...plain.params, acquainted: true } : plain.params
  return { ...plain, nodes, params, actions: [] }
}

/** Whether the timeout is short enough to cause false positives at this size. */
export function isImpatient(scaled: Scenario): boolean {
  const timeout = patienceOf(scaled)
  return timeout !== null && timeout < amplePatience(scaled)
}

/** Returns the default worker count on this machine. A phone has no memory for more than one. */
export function usualShards(scenario: Scenario): number {
  return matchMedia(NARROW).matches ? 1 : suggestShards(scenario, navigator.hardwareConcurrency)
}

/** Starts a large cluster, by default with the timeout raised to a safe value for its size. */
export function beginMany(scaled: Scenario, raisesTimeout = true, shards = usualShards(scaled)): void {
  const scenario = raisesTimeout && isImpatient(scaled) ? withPatience(scaled, amplePatience(scaled)) : scaled
  crowd.begin(scenario, knownManner(scenario), shards)
}
