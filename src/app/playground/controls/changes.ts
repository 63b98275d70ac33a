/** What the controls beside the picture do to a scenario. */

import { ORIGINAL_ENTRY, ORIGINAL_SYSTEM, withLinkedChanges } from '../../../session/original-system.ts'
import { paramsForProtocol } from '../../../session/rerun/other-protocol.ts'
import { withTimeoutRounds } from '../../../session/samples/scale-up.ts'
import { defaultScenario } from '../../../session/session.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import { findProtocol } from '../../../sim/core/protocol.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { type RawScenario, withValue } from '../../../sim/core/scenario-variation.ts'

/** Sets a parameter. Those that are at their defaults go on following the others. The result is not validated. */
export function withSetting(base: Scenario, name: string, value: number, registry: Registry): RawScenario {
  const own = withoutDefaults(base, registry) as RawScenario & { readonly params: Params }
  const changed = withLinkedChanges({ name, value }, base).reduce<RawScenario>(
    (raw, change) => withValue(raw, change.name, change.value),
    own,
  )
  // A T_cleanup that the user has set stays, but may not be shorter than T_fail.
  const isOvertaken = name === 'tFailMs' && Number(own.params.tCleanupMs) < value
  return isOvertaken ? withValue(changed, 'tCleanupMs', value) : changed
}

/**
 * A protocol's own settings, for a user who has set none. They give it the round and the network of the opening run. The
 * original system has just the settings that the manual gives.
 */
export function initialScenarioOf(protocol: string, registry: Registry): Scenario {
  const opening = defaultScenario(registry)
  const settings =
    protocol === ORIGINAL_ENTRY
      ? ORIGINAL_SYSTEM
      : { protocol, params: paramsForProtocol(opening, protocol, registry) }
  const read = readScenario({ ...settings, nodes: opening.nodes }, registry)
  if (!read.ok) throw new Error(`the initial settings of ${protocol} are invalid`)
  const { paramsForSize } = findProtocol(read.value, registry)
  if (protocol === ORIGINAL_ENTRY || !paramsForSize) return read.value
  const { nodes, params } = read.value
  const { tFailMs } = paramsForSize(nodes, params)
  return tFailMs ? withTimeoutRounds(read.value, Number(tFailMs) / params.roundMs) : read.value
}
