/** The settings with which a protocol opens from the menu, and those with which it races against another. */
import {
  CLUSTER_PARAMETERS,
  LATENCY,
  ROUND_MS,
  TOPOLOGY,
} from '../../sim/core/parameters/cluster-parameters.ts'
import type { Params } from '../../sim/core/parameters/parameter.ts'
import { findProtocol } from '../../sim/core/protocol.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { isChosenByUser, type ProtocolSettings, settingsFor, withSettings } from '../commands/new-cluster.ts'
import { defaultScenario } from '../default-scenario.ts'

/** The parameters that describe the round and the network, and not the protocol. */
export const NETWORK: readonly string[] = [...CLUSTER_PARAMETERS, TOPOLOGY].map(({ name }) => name)

/** Returns those of the named parameters that are present. */
export function pickParams(params: Params, names: readonly string[]): Params {
  return Object.fromEntries(Object.entries(params).filter(([name]) => names.includes(name)))
}

/** Reads settings that the page itself has put together. */
export function ownScenario(raw: object, registry: Registry): Scenario {
  const read = readScenario(raw, registry)
  if (!read.ok) throw new Error(`the page's settings are invalid: ${read.error.code}`)
  return read.value
}

/**
 * A protocol's settings for a user who has set none. It has the round, the network and the timeout of the opening run,
 * where they suit it.
 */
export function menuScenarioOf(protocol: string, registry: Registry): Scenario {
  const opening = defaultScenario(registry)
  const { nodes } = opening
  const { demonstrated, paramsForSize } = findProtocol({ protocol }, registry)
  const plain = ownScenario({ protocol, nodes, params: demonstrated ?? {} }, registry)
  const timeout = 'tFailMs' in plain.params && pickParams(opening.params, ['tFailMs'])
  const params = { ...demonstrated, ...timeout, ...paramsForSize?.(nodes, plain.params) }
  const own = ownScenario({ protocol, nodes, params }, registry)
  return ownScenario({ protocol, nodes, params: onNetworkOf(opening, own, own, registry) }, registry)
}

/**
 * Returns what to set for `protocol` beside `base`: the settings with which the menu would open it at that size, but
 * with the round and the network of `base`. `remembered` has those that the user has left it with.
 */
export function paramsForProtocol(
  base: Scenario,
  protocol: string,
  registry: Registry,
  remembered: ProtocolSettings = {},
): Params {
  if (!registry.protocols.some(({ name }) => name === protocol)) return {}
  const menu = menuScenarioOf(protocol, registry)
  const cluster = { ...menu, nodes: base.nodes }
  const settings = settingsFor(cluster, base, remembered[protocol], registry) ?? menu
  return onNetworkOf(base, withSettings(cluster, settings, registry), menu, registry)
}

/**
 * Returns the settings of `own` with the round and the network of `base`. A protocol that cannot work with that
 * latency keeps its own: SWIM needs a probe's round trips to fit in a round.
 */
function onNetworkOf(base: Scenario, own: Scenario, menu: Scenario, registry: Registry): Params {
  const { protocol } = own
  const { checkTiming } = findProtocol(own, registry)
  const chosenIn = (scenario: Scenario): Params => (withoutDefaults(scenario, registry) as Scenario).params
  const chosen = chosenIn(own)
  // Whatever both leave at its default goes on following `base`.
  const shared = NETWORK.filter((name) => name in own.params && (name in chosen || name in chosenIn(base)))
  const network = pickParams(base.params, [...shared, ROUND_MS.name])
  const params = { ...chosen, ...timeoutFor(network, own, menu, registry), ...network }
  // A T_cleanup that the user has set stays, but may not be shorter than T_fail.
  if (Number(params.tCleanupMs) < Number(params.tFailMs)) params.tCleanupMs = Number(params.tFailMs)
  const withLatencyOf = (source: Scenario): Params => ({ ...params, ...pickParams(source.params, LATENCY) })
  const works = (candidate: Params): boolean => {
    const other = readScenario({ protocol, params: candidate }, registry)
    return other.ok && !checkTiming?.(other.value.params)
  }
  return [base, own, menu].map(withLatencyOf).find(works) ?? withLatencyOf(base)
}

/** Returns the timeout that suits another round or topology; none if these stay, or if the user has set it. */
function timeoutFor(network: Params, own: Scenario, menu: Scenario, registry: Registry): Params {
  const { mainParameter, parameters, paramsForSize, scalesWithRound = [] } = findProtocol(own, registry)
  const { nodes, params } = own
  const moved = { ...params, ...network }
  if (moved.roundMs === params.roundMs && moved.topology === params.topology) return {}
  const names = paramsForSize ? scalesWithRound : [...scalesWithRound, mainParameter?.(params, nodes).name]
  const scaled = parameters.flatMap((parameter) => {
    const { name } = parameter
    if (parameter.kind !== 'number' || parameter.unit !== 'ms') return []
    if (!names.includes(name) || params[name] !== menu.params[name]) return []
    const ms = Math.round((Number(params[name]) * moved.roundMs) / menu.params.roundMs)
    return [[name, Math.min(Math.max(ms, parameter.minimum), parameter.maximum)]]
  })
  return {
    ...Object.fromEntries(scaled),
    ...(!isChosenByUser(own, registry) && paramsForSize?.(nodes, moved)),
  }
}
