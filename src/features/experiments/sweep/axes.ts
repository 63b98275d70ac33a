/** Builds the scenario of a plan's cell from one value of each axis. */

import { withStoredPreset } from '../../../migrations/former-defaults.ts'
import { resetsProtocols } from '../../../migrations/protocol-axis.ts'
import { readStoredScenario } from '../../../migrations/scenarios.ts'
import { translateAction } from '../../../session/comparison/comparison.ts'
import { NETWORK, paramsForProtocol, pickParams } from '../../../session/rerun/other-protocol.ts'
import { LOSS } from '../../../sim/core/actions/steady-loss.ts'
import { LATENCY, parametersOf, TOPOLOGY } from '../../../sim/core/parameters/cluster-parameters.ts'
import { hasGrowingDefault } from '../../../sim/core/parameters/timeouts.ts'
import { findProtocol } from '../../../sim/core/protocol.ts'
import { abbreviateValue, err, ok, type Result } from '../../../sim/core/result.ts'
import { isRecord, type Registry } from '../../../sim/core/scenario.ts'
import { type RawScenario, type Variation, withValues } from '../../../sim/core/scenario-variation.ts'
import { PAGE_REGISTRY } from '../../../sim/engine/browser-registry.ts'

/** The axis whose values name the plan's `clusters`. */
export const CLUSTER = 'cluster'

/** The sources of the cells: a base scenario to vary, and complete scenarios by name. */
export interface Base {
  readonly rules: number
  readonly scenario: RawScenario
  readonly clusters: RawScenario
}

/** What an axis can vary that is not a parameter. */
const OUTSIDE_PARAMS: readonly string[] = ['nodes', 'seed', LOSS.name]

/** Applies one value of each axis: `cluster` first, then `preset`, which sets all parameters, then the rest. */
export function applyAxes(
  { rules, scenario, clusters }: Base,
  given: readonly Variation[],
  registry: Registry,
): Result<RawScenario> {
  const whole = given.find(({ name }) => name === CLUSTER)
  let written = scenario
  if (whole) {
    const found = Object.hasOwn(clusters, String(whole.value)) ? clusters[String(whole.value)] : null
    if (!isRecord(found)) return err('missing', { name: `clusters.${abbreviateValue(whole.value)}` })
    written = found
  }
  written = { rules, ...written }
  for (const { value } of given.filter(({ name }) => name === 'preset')) {
    const set = withStoredPreset(written, value, registry)
    if (set === null) {
      const protocol =
        registry.protocols.find(({ name }) => name === written.protocol) ?? registry.protocols[0]
      const presets = protocol?.presets?.map(({ name }) => name).join(', ')
      return presets
        ? err('not-a-choice', { name: 'preset', choices: presets })
        : err('unknown-parameter', { name: 'preset' })
    }
    written = set
  }
  const settings = given.filter(({ name }) => ![CLUSTER, 'preset'].includes(name))
  const protocol = settings.findLast(({ name }) => name === 'protocol')
  if (!protocol || resetsProtocols(rules)) return ok(withValues(written, settings))
  const others = settings.filter(({ name }) => name !== protocol.name)
  return ok(protocolCell(written, String(protocol.value), others, registry))
}

/**
 * The cluster's own protocol keeps its settings. Any other gets those with which it would race against it in the
 * playground: the menu's for this size, with the cluster's round and network. The other axis then applies to either.
 */
function protocolCell(
  cluster: RawScenario,
  protocol: string,
  settings: readonly Variation[],
  registry: Registry,
): RawScenario {
  if (protocol === ownProtocolOf(cluster, registry)) return withValues(cluster, settings)
  const own = registry.protocols.find(({ name }) => name === cluster.protocol) ?? registry.protocols[0]
  const network = NETWORK.filter((name) => own && parametersOf(own).some((one) => one.name === name))
  const shared = withValues(
    cluster,
    settings.filter(({ name }) => [...OUTSIDE_PARAMS, ...network].includes(name)),
  )
  const base = readStoredScenario(shared, registry)
  // The cell's reader reports the error, with its place in the file.
  if (!base.ok) return shared
  // The page's limit decides what counts as a large cluster, so that a plan has the same cells in the command.
  const page = { ...registry, maximumNodes: PAGE_REGISTRY.maximumNodes }
  const variesLatency = settings.some(({ name }) => LATENCY.includes(name))
  const params = {
    ...paramsForProtocol({ ...base.value, actions: [] }, protocol, page),
    ...(variesLatency && pickParams(base.value.params, LATENCY)),
  }
  const bare = { ...shared, protocol, params, actions: [] }
  const read = readStoredScenario(bare, registry)
  if (!read.ok) return bare
  // A protocol that keeps its own latency may have ticks of another length.
  const actions = base.value.actions.flatMap(
    (action) => translateAction(action, base.value, read.value, registry) ?? [],
  )
  const changes = settings.filter(
    ({ name, value }) => !OUTSIDE_PARAMS.includes(name) && value !== read.value.params[name],
  )
  // The menu's timeout is too short for another exchange or topology, so it is then left to its default.
  const isSlower = changes.some(({ name }) => name === 'exchange' || name === TOPOLOGY.name)
  const { parameters } = findProtocol(read.value, registry)
  const dropped = isSlower ? parameters.filter(hasGrowingDefault).map(({ name }) => name) : []
  const kept = Object.fromEntries(Object.entries(params).filter(([name]) => !dropped.includes(name)))
  return withValues({ ...bare, params: kept, actions }, changes)
}

/** A cluster that neither names a protocol nor sets any parameter of the default one has no protocol of its own. */
function ownProtocolOf({ protocol, params }: RawScenario, { protocols }: Registry): unknown {
  const hasSettings = Object.keys(params ?? {}).some((name) => !NETWORK.includes(name))
  return protocol ?? (hasSettings ? protocols[0]?.name : undefined)
}
