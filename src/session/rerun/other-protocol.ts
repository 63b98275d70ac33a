/**
 * The settings for comparing another protocol on the same cluster, so that a difference in the figures is the
 * protocol's doing.
 */
import {
  CLUSTER_PARAMETERS,
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
  TICKS_PER_ROUND,
  TOPOLOGY,
} from '../../sim/core/parameters/cluster-parameters.ts'
import { type Params, valueIn } from '../../sim/core/parameters/parameter.ts'
import { detectsFailures, findProtocol } from '../../sim/core/protocol.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'

/** The parameters that together set the latency. */
export const LATENCY: readonly string[] = [
  TICKS_PER_ROUND.name,
  LATENCY_MIN_TICKS.name,
  LATENCY_MAX_TICKS.name,
]

/** The parameters that describe the round and the network, and not the protocol. */
export const NETWORK: readonly string[] = [...CLUSTER_PARAMETERS, TOPOLOGY].map(({ name }) => name)

/** Returns those of the named parameters that are present. */
function pickParams(params: Params, names: readonly string[]): Params {
  return Object.fromEntries(Object.entries(params).filter(([name]) => names.includes(name)))
}

/** Returns a scenario's parameters, together with the values that its protocol fixes. */
function settingsOf(scenario: Scenario, registry: Registry): Params {
  return { ...scenarioDeclaration(scenario, registry).fixed, ...scenario.params }
}

/** The parameters that mean the same in every failure detector that has them. */
const SHARED: readonly string[] = ['tFailMs', 'tCleanupMs', 'fanout', 'exchange', 'maxFutureMs']

/** Returns those of the settings that `protocol` has too, and accepts. */
function sharedParams(settings: Params, protocol: string, registry: Registry): Params {
  let shared: Params = {}
  for (const name of SHARED) {
    const params = { ...shared, ...pickParams(settings, [name]) }
    const read = readScenario({ protocol, params }, registry)
    if (read.ok && name in read.value.params && detectsFailures(findProtocol(read.value, registry)))
      shared = params
  }
  return shared
}

/**
 * Returns what to set for `protocol` so that it has the round, the network and the shared settings of `base`; the rest
 * keep their defaults. A timeout that `base` does not have lasts as many rounds as it does by default.
 *
 * A protocol that cannot work with the latency gets its own: SWIM needs a probe's round trips to fit in a round.
 */
export function paramsForProtocol(base: Scenario, protocol: string, registry: Registry): Params {
  const read = readScenario({ protocol }, registry)
  if (!read.ok) return {}
  const defaults = read.value.params
  const { mainParameter, parameters, demonstrated, paramsForSize, checkTiming } = findProtocol(
    read.value,
    registry,
  )
  const { roundMs } = base.params
  const main = parameters.find(({ name }) => name === mainParameter?.(defaults, base.nodes).name)
  const isScaled = main?.kind === 'number' && main.unit === 'ms' && roundMs !== defaults.roundMs
  const chosen = (withoutDefaults(base, registry) as Scenario).params
  const params = {
    ...demonstrated,
    ...paramsForSize?.(base.nodes, { ...defaults, ...demonstrated, roundMs }),
    ...(isScaled && { [main.name]: Math.round((valueIn(defaults, main) * roundMs) / defaults.roundMs) }),
    ...sharedParams(settingsOf(base, registry), protocol, registry),
    ...pickParams(chosen, Object.keys(pickParams(defaults, NETWORK))),
    roundMs,
  }
  const withLatencyOf = (source: Params): Params => ({ ...params, ...pickParams(source, LATENCY) })
  const works = (candidate: Params): boolean => {
    const other = readScenario({ protocol, params: candidate }, registry)
    return other.ok && !checkTiming?.(other.value.params)
  }
  const [kept, own] = [withLatencyOf(base.params), withLatencyOf(defaults)]
  return !works(kept) && works(own) ? own : kept
}
