/** What another protocol or size opens: a cluster without faults, with that protocol's settings. */

import { startingSize } from '../../sim/core/actions/schedule.ts'
import type { ParameterValue, Params } from '../../sim/core/parameters/parameter.ts'
import { recordKey } from '../../sim/core/same-scenario.ts'
import {
  type Action,
  checkSupported,
  type Registry,
  readScenario,
  type Scenario,
} from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { comparisonScenario, NO_DIFFERENCE } from '../comparison/comparison.ts'
import { isOriginalSystem, ORIGINAL_SYSTEM } from '../original-system.ts'
import { withoutJoins } from '../samples/scale-up.ts'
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
  const { protocol, params } = left
  // Adding a node changes no setting, so they are still those for the size at which the cluster started.
  const nodes = startingSize(left, registry.faults)
  const stored = record[protocol]
  const isUnchanged =
    stored && recordKey(withSettings({ ...left, nodes }, stored, registry).params) === recordKey(params)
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
  const size = checkSupported(unchanged, registry)
  const isTooLargeForRelay = !size.ok && size.error.code === 'too-large-for-relay'
  const params = {
    ...settings.params,
    ...resizedParams(cluster, settings, registry),
    ...(isTooLargeForRelay && { spread: 'gossip' }),
  }
  const sized = { ...unchanged, params }
  return cluster.nodes > registry.maximumNodes ? withoutJoins(sized) : sized
}

/** Returns the values to change so that the settings suit the cluster's size; none if the user has chosen their own. */
export function resizedParams(cluster: Scenario, settings: Settings, registry: Registry): Params {
  const { params } = settings
  const { paramsForSize } = scenarioDeclaration(cluster, registry)
  const before = { ...cluster, ...settings }
  // The original system keeps the article's timeout for as long as it can relay.
  const isOriginal = isOriginalSystem(before) && checkSupported({ ...cluster, params }, registry).ok
  if (!paramsForSize || isOriginal || isChosenByUser(before, registry)) return {}
  const resized = paramsForSize(cluster.nodes, params)
  if (resized.tFailMs === undefined) return resized
  // T_cleanup keeps its proportion, since it may not be the shorter one.
  const tCleanupMs = Math.round(
    (Number(params.tCleanupMs) * Number(resized.tFailMs)) / Number(params.tFailMs),
  )
  return { ...resized, tCleanupMs }
}

/** Returns a comparison's changes for another size. Another protocol follows the size as it would on its own. */
export function resizedChanges(
  changes: readonly Variation[],
  left: Scenario,
  nodes: number,
  registry: Registry,
): readonly Variation[] {
  const other = comparisonScenario(left, { ...NO_DIFFERENCE, changes }, registry)
  if (!other.ok || other.value.protocol === left.protocol) return changes
  const resized = resizedParams({ ...other.value, nodes }, other.value, registry)
  // T_cleanup is left to follow T_fail, unless it is listed.
  const names = Object.keys(resized).filter(
    (name) => name !== 'tCleanupMs' || changes.some((one) => one.name === name),
  )
  return [
    ...changes.filter(({ name }) => !names.includes(name)),
    ...names.map((name) => ({ name, value: resized[name] as ParameterValue })),
  ]
}

/**
 * Whether the values that depend on the size are none that the page gives to a cluster of this size: neither with its
 * other settings, nor with those of the menu, which the user may have changed since.
 */
export function isChosenByUser(scenario: Scenario, registry: Registry): boolean {
  const { protocol, nodes, params } = scenario
  if (isOriginalSystem(scenario)) return params.tFailMs !== ORIGINAL_SYSTEM.params.tFailMs
  const { paramsForSize, demonstrated } = scenarioDeclaration(scenario, registry)
  const inMenu = readScenario({ protocol, params: demonstrated ?? {} }, registry)
  return ![params, inMenu.ok ? inMenu.value.params : params].some((others) =>
    Object.entries(paramsForSize?.(nodes, others) ?? {}).every(([name, value]) => params[name] === value),
  )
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
