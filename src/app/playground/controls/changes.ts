/** What the controls beside the picture do to a scenario. The results are not validated. */

import { recordKey } from '../../../session/equality.ts'
import {
  NETWORK,
  paramsForProtocol,
  pickParams,
  sharedParams,
} from '../../../session/rerun/other-protocol.ts'
import { scaleUp } from '../../../session/samples/scale-up.ts'
import type { Run } from '../../../session/session.ts'
import { carryOverActions } from '../../../sim/core/carry-over.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/custom-protocol.ts'
import type { Params } from '../../../sim/core/parameter.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { type RawScenario, withValue } from '../../../sim/core/scenario-variation.ts'

/**
 * Sets a parameter. Parameters that are at their defaults go on following the others. Faults on single
 * messages are dropped, because the new run has other messages.
 */
export function withSetting(base: Scenario, name: string, value: number, registry: Registry): RawScenario {
  const isSame = value === base.params[name]
  const actions = isSame ? base.actions : carryOverActions(base, base, registry).retained
  const own = withoutDefaults({ ...base, actions }, registry) as RawScenario & { readonly params: Params }
  const changed = withValue(own, name, value)
  // A T_cleanup that the user has set stays, but may not be shorter than T_fail.
  const isOvertaken = name === 'tFailMs' && Number(own.params.tCleanupMs) < value
  return isOvertaken ? withValue(changed, 'tCleanupMs', value) : changed
}

/** Replicas start empty but for n0's key a. With these, they differ and have something to tell each other. */
const FIRST_WRITES = [
  { at: 0, kind: 'write', node: 1, key: 'b', value: 5 },
  { at: 0, kind: 'write', node: 2, key: 'c', value: 8 },
]

/** Switches the protocol. Each fault that still applies stays in its round. */
export function withProtocol(base: Scenario, protocol: string, run: Run): unknown {
  const { nodes, seed, version } = base
  const { registry, loadRegistry } = run
  const params = paramsAfterSwitch(base, protocol, run)
  const raw = { version, protocol, nodes, seed, params }
  const read = readScenario(raw, loadRegistry)
  if (!read.ok) return raw
  const next = nodes > registry.maximumNodes ? scaleUp(read.value) : read.value
  // Like any action, the writes are dropped if the protocol takes none.
  const actions = [...FIRST_WRITES, ...base.actions]
  return { ...next, actions: carryOverActions({ ...base, actions }, next, registry).retained }
}

/**
 * Switching back to a protocol returns to the settings that this cluster last ran it with, except for the network and
 * the parameters that the present protocol has too.
 */
function paramsAfterSwitch(base: Scenario, protocol: string, { store, registry }: Run): Params {
  const fresh = paramsForProtocol(base, protocol, registry)
  const earlier = store
    .get()
    .branches.map(({ scenario }) => scenario)
    .findLast(
      ({ nodes, params, ...other }) =>
        other.protocol === protocol && nodes === base.nodes && params.roundMs === base.params.roundMs,
    )
  if (earlier === undefined) return fresh
  const networkOf = (params: Params): string => recordKey(pickParams(params, NETWORK))
  // What the present protocol forced on the network, such as SWIM's latency, does not come along.
  const isUnchanged =
    base.protocol !== CUSTOM_PROTOCOL &&
    networkOf(paramsForProtocol(earlier, base.protocol, registry)) ===
      networkOf(paramsForProtocol(base, base.protocol, registry))
  const shared = sharedParams(base.params, protocol, registry)
  // The earlier T_cleanup belongs to the earlier T_fail.
  const hasNewTimeout = 'tFailMs' in shared && shared.tFailMs !== earlier.params.tFailMs
  const restored = Object.keys(earlier.params)
    .filter((name) => isUnchanged || !NETWORK.includes(name))
    .filter((name) => !(hasNewTimeout && name === 'tCleanupMs'))
  return { ...fresh, ...pickParams(earlier.params, restored), ...shared }
}
