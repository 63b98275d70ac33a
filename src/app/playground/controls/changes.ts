/** What the controls beside the picture do to a scenario. */

import { paramsForProtocol } from '../../../session/rerun/other-protocol.ts'
import { defaultScenario } from '../../../session/session.ts'
import { carryOverActions } from '../../../sim/core/carry-over.ts'
import type { Params } from '../../../sim/core/parameter.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { type RawScenario, withValue } from '../../../sim/core/scenario-variation.ts'

/**
 * Sets a parameter. Parameters that are at their defaults go on following the others. Faults on single
 * messages are dropped, because the new run has other messages. The result is not validated.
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

/** A protocol's own settings, for a user who has set none. They give it the round and the network of the opening run. */
export function initialScenarioOf(protocol: string, registry: Registry): Scenario {
  const opening = defaultScenario(registry)
  const params = paramsForProtocol(opening, protocol, registry)
  const read = readScenario({ protocol, nodes: opening.nodes, params }, registry)
  if (!read.ok) throw new Error(`the initial settings of ${protocol} are invalid`)
  return read.value
}
