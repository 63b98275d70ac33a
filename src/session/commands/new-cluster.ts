/** What another protocol or size opens: a cluster without faults, with that protocol's settings. */

import type { Params } from '../../sim/core/parameters/parameter.ts'
import { recordKey } from '../../sim/core/same-scenario.ts'
import { type Action, checkSupported, type Registry, type Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { isOriginalSystem } from '../original-system.ts'
import { scaleUp } from '../samples/scale-up.ts'
import { runsOriginalRule } from '../script/original-rule.ts'
import { spreadsRumour } from '../topic/followed.ts'

/** A protocol's parameters, and the size that they were chosen for. */
export type Settings = Pick<Scenario, 'nodes' | 'params'>

/** By protocol: the settings with which the user left it. */
export type ProtocolSettings = Readonly<Record<string, Settings>>

/** A later round would take too long to open. */
const MAX_ROUNDS = 32

/** Replicas start empty but for n0's key a. With these, they differ and have something to tell each other. */
export const FIRST_WRITES: readonly Action[] = [
  { at: 0, kind: 'write', node: 1, key: 'b', value: 5 },
  { at: 0, kind: 'write', node: 2, key: 'c', value: 8 },
]

/**
 * Returns the record with the settings of a scenario that is being left. What only its size has changed is not stored,
 * and neither is the original system, which has its own entry in the menu.
 */
export function rememberSettings(
  record: ProtocolSettings,
  left: Scenario,
  registry: Registry,
): ProtocolSettings {
  const { protocol, nodes, params } = left
  const stored = record[protocol]
  const isUnchanged = stored && recordKey(withSettings(left, stored, registry).params) === recordKey(params)
  return isUnchanged || isOriginalSystem(left) ? record : { ...record, [protocol]: { nodes, params } }
}

/** Returns the settings for a cluster that replaces `left`. They are the stored ones, except to and from the original system. */
export function settingsFor(
  cluster: Scenario,
  left: Scenario,
  stored: Settings | undefined,
  registry: Registry,
): Settings | undefined {
  if (isOriginalSystem(cluster)) {
    if (checkSupported(cluster, registry).ok) return cluster
    // The cluster is too large for relay. Given the smaller one's settings, `withSettings` turns that into gossip.
    return stored?.params.spread === 'gossip' ? stored : left
  }
  // An earlier release may have stored the original system as the settings of timestamps. Using them would reopen it.
  return stored && isOriginalSystem({ ...cluster, params: stored.params }) ? undefined : stored
}

/** Gives a cluster these settings, adapted to its size, and no actions. */
export function withSettings(cluster: Scenario, settings: Settings, registry: Registry): Scenario {
  const unchanged = { ...cluster, params: settings.params, actions: [] }
  if (cluster.nodes === settings.nodes) return unchanged
  const sized = {
    ...unchanged,
    params: { ...settings.params, ...resizedParams(cluster, settings, registry) },
  }
  const size = checkSupported(sized, registry)
  const isTooLargeForRelay = !size.ok && size.error.code === 'too-large-for-relay'
  const runnable = isTooLargeForRelay ? { ...sized, params: { ...sized.params, spread: 'gossip' } } : sized
  return cluster.nodes > registry.maximumNodes ? scaleUp(runnable) : runnable
}

/** Returns the values that suit the cluster's size; none if the user has chosen their own. */
function resizedParams(cluster: Scenario, { nodes, params }: Settings, registry: Registry): Params {
  const { paramsForSize } = scenarioDeclaration(cluster, registry)
  if (!paramsForSize) return {}
  const isSuited = Object.entries(paramsForSize(nodes)).every(([name, value]) => params[name] === value)
  return isSuited ? paramsForSize(cluster.nodes) : {}
}

/** The first position that is worth watching: usually where the nodes know each other. */
export function openingTickOf(scenario: Scenario, registry: Registry): number {
  // Once relay has begun, there are always messages in flight.
  return isOriginalSystem(scenario) ? 0 : formedTickOf(scenario, registry)
}

/** The tick by which the nodes should know each other. */
export function formedTickOf(scenario: Scenario, registry: Registry): number {
  const protocol = scenarioDeclaration(scenario, registry)
  // A protocol that spreads data or a single rumour has no joins to wait for, and neither has a storm.
  if (protocol.holds.kind !== 'member-list' || spreadsRumour(protocol) || runsOriginalRule(scenario)) return 0
  return Math.min(joinRounds(scenario), MAX_ROUNDS) * scenario.params.ticksPerRound
}

/** Estimates how long a join takes. Reading it from the recording would make every later command wait. */
function joinRounds({ nodes, params }: Scenario): number {
  const doublings = Math.ceil(Math.log2(nodes))
  // In a sparse network, news may have to pass every node in turn.
  if ((params.topology ?? 'full') !== 'full') return 2 * nodes
  if (params.exchange === 'push-pull' || params.acquainted === true) return doublings + 2
  const oneWay = 2 * doublings + 4
  // SWIM's messages carry only a few joins each.
  return params.acquainted === false ? Math.max(oneWay, nodes) : oneWay
}
